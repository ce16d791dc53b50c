package io.gossip.cli.command;

import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Prints a shell completion script. */
@Command(name = "completion", description = "Print a script that completes this command in bash and zsh.")
final class CompletionCommand implements Callable<Integer> {
    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @Override
    public Integer call() {
        spec.commandLine()
                .getOut()
                .print(AutoComplete.bash("gossip", spec.root().commandLine()));
        spec.commandLine().getOut().flush();
        return 0;
    }
}
