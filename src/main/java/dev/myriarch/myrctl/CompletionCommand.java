package dev.myriarch.myrctl;

import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;

/** Prints what a shell needs to complete commands and options. */
@Command(
        name = "completion",
        description = {
            "Prints a script that completes commands and options in bash and zsh.",
            "In bash: source <(myrctl completion)",
            "In zsh, first run: autoload -U +X bashcompinit && bashcompinit",
            "Exit codes: 0 printed, 2 usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
final class CompletionCommand implements Callable<Integer> {
    private final CliContext cli;

    CompletionCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        cli.out().print(AutoComplete.bash("myrctl", Myrctl.whole(cli)));
        return 0;
    }
}
