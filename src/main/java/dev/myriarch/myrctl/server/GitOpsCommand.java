package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.view.ActionAcceptedView;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** The actions on the server's repository. */
@Command(
        name = "gitops",
        description = "Syncs the repository, or confirms or approves a waiting revision.",
        footer = {"", ActionOptions.EXIT_CODES},
        synopsisSubcommandLabel = "ACTION",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class GitOpsCommand {
    private final CliContext cli;

    public GitOpsCommand(CliContext cli) {
        this.cli = cli;
    }

    @Command(name = "sync", description = "Makes the server sync the repository now.")
    int sync(@Mixin ActionOptions options) {
        return options.run(
                cli,
                server -> {
                    new WarningPrinter(cli).query(server, "");
                    return server.post(
                            ActionAcceptedView.TRIGGER_GIT_OPS_SYNC,
                            Map.of(),
                            Value.emptyMapping());
                },
                ActionOptions::message);
    }

    @Command(name = "confirm", description = "Accepts a revision that awaits confirmation.")
    int confirm(
            @Parameters(paramLabel = "REVISION", description = "The full hash.") String revision,
            @Mixin ActionOptions options) {
        return options.post(
                cli,
                Operation.CONFIRM_GIT_OPS_REVISION,
                Map.of(),
                Map.of("revision", Value.of(revision)));
    }

    @Command(
            name = "approve-moves",
            description =
                    "Lets a waiting revision take agents from a fleet with requireMoveApproval.")
    int approveMoves(
            @Parameters(
                            paramLabel = "REVISION",
                            description = "The hash, or its first 7 or more digits.")
                    String revision,
            @Option(
                            names = "--fleet",
                            required = true,
                            paramLabel = "NAME",
                            description = "The fleet that loses the agents.")
                    String fleet,
            @Option(
                            names = "--reason",
                            defaultValue = "",
                            paramLabel = "TEXT",
                            description = "Why, for the audit log.")
                    String reason,
            @Mixin ActionOptions options) {
        return options.post(
                cli,
                Operation.APPROVE_AGENT_MOVES,
                Map.of(),
                Map.of(
                        "revision",
                        Value.of(revision),
                        "fleet",
                        Value.of(fleet),
                        "reason",
                        Value.of(reason)));
    }
}
