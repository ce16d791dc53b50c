package io.gossip.cli.command;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints the same text as {@code --help}. */
@Command(name = "help", description = "Print the help of a command.")
final class HelpCommand implements Runnable {
    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "COMMAND", description = "The command to explain. Default: list all.")
    private Optional<String> name;

    @Override
    public void run() {
        final CommandLine root = spec.root().commandLine();
        final CommandLine command =
                name.isEmpty() ? root : root.getSubcommands().get(name.get());
        if (command == null) {
            throw new UnmatchedArgumentException(root, List.of(name.orElseThrow()));
        }
        command.usage(root.getOut());
    }
}
