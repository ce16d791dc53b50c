package io.gossip.cli.command;

import io.gossip.InvalidValueException;
import io.gossip.Topic;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The topic that a command is about, checked when it is read. */
final class TopicArgument {
    @CommandLine.Spec(CommandLine.Spec.Target.MIXEE)
    private CommandLine.Model.CommandSpec spec;

    private String name;

    @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic, 1 to 64 bytes of UTF-8.")
    void name(final String value) {
        name = checked(value, spec.commandLine());
    }

    String name() {
        return name;
    }

    /**
     * @return the name
     * @throws ParameterException when no topic can have it
     */
    static String checked(final String name, final CommandLine command) {
        try {
            return Topic.bytes(name).name();
        } catch (final InvalidValueException e) {
            throw new ParameterException(command, e.getMessage(), e);
        }
    }
}
