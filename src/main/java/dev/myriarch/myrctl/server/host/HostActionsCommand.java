package dev.myriarch.myrctl.server.host;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.server.ActionOptions;
import dev.myriarch.myrctl.server.AgentSelection;
import dev.myriarch.myrctl.server.ReasonOption;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.view.ActionAcceptedView;
import dev.myriarch.platform.gen.view.RefusedHostView;
import dev.myriarch.platform.gen.view.View;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** The actions on a whole host: its collector, its updater and its credentials. */
@Command(
        name = "host",
        description = "Acts on a host's collector, updater and credentials together.",
        footer = {"", ActionOptions.EXIT_CODES},
        synopsisSubcommandLabel = "ACTION",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class HostActionsCommand {
    private final CliContext cli;

    public HostActionsCommand(CliContext cli) {
        this.cli = cli;
    }

    @Command(
            name = "decommission",
            description = {
                "Permanently revokes a host's credentials, and deletes its collector and its updater, after confirmation.",
                "It uninstalls nothing. For a host whose agents are already deleted, use revoke-credential."
            })
    int decommission(@Mixin AgentSelection agents, @Mixin ReasonOption reason) {
        return agents.run(cli, "decommission", Operation.DECOMMISSION_HOST, reason.body());
    }

    @Command(
            name = "revoke-credential",
            description = "Revokes all credentials of a host, also if it has no agent.")
    int revokeCredential(
            @Parameters(
                            paramLabel = "ID",
                            description = "A credential's ID, from myrctl get host-credentials.")
                    String id,
            @Mixin ReasonOption reason,
            @Mixin ActionOptions options) {
        return options.run(
                cli,
                server ->
                        server.post(
                                ActionAcceptedView.REVOKE_HOST_CREDENTIAL,
                                Map.of("id", id),
                                reason.body()),
                ActionOptions::message);
    }

    @Command(
            name = "refused",
            description =
                    "Lists the hosts whose credential the server refused in the last hour, with the cause.")
    int refused(@Mixin ActionOptions options) {
        try (RestClient server = options.connect(cli)) {
            List<RefusedHostView> hosts = RefusedHostTable.read(server);
            Value page = new Value.Mapping(Map.of("items", View.sequence(hosts)));
            options.print(cli, page, () -> RefusedHostTable.text(hosts));
            return 0;
        }
    }

    @Command(
            name = "admit",
            description = "Admits refused hosts after a restore, after confirmation.")
    int admit(@Mixin HostAdmitCommand command) {
        return command.run(cli);
    }
}
