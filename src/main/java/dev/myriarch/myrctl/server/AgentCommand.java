package dev.myriarch.myrctl.server;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.remote.RestClient.Parameter;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.view.ActionAcceptedView;
import dev.myriarch.platform.gen.view.AgentCredentialView;
import dev.myriarch.platform.gen.view.AgentDetailView;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** The actions on agents. */
@Command(
        name = "agent",
        description = "Restarts, resyncs, debugs, re-enrolls, revokes or deletes agents.",
        footer = {"", ActionOptions.EXIT_CODES},
        synopsisSubcommandLabel = "ACTION",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class AgentCommand {
    private final CliContext cli;

    public AgentCommand(CliContext cli) {
        this.cli = cli;
    }

    @Command(
            name = "restart",
            description = "Restarts the collector of one agent, or of all that match a search.")
    int restart(@Mixin AgentSelection agents, @Mixin ReasonOption reason) {
        return agents.run(cli, "restart", Operation.RESTART_AGENT, reason.body());
    }

    @Command(
            name = "resync",
            description = "Requests the full state of agents, and retries a failed configuration.")
    int resync(
            @Mixin AgentSelection agents,
            @Option(
                            names = "--backup-config",
                            description =
                                    "After a restore, sends the backup's configuration, without later commits and their masking.")
                    boolean backupConfig,
            @Mixin ReasonOption reason) {
        List<Parameter> query =
                backupConfig ? List.of(new Parameter("backupConfig", "true")) : List.of();
        return agents.run(cli, "resync", Operation.RESYNC_AGENT, query, reason.body());
    }

    @Command(
            name = "debug",
            description = {
                "Sets a collector's log level to debug for a time, and prints its log. The collector restarts at the start and at the end.",
                "Requires spec.temporaryChanges.debugLog in the fleet, and the permission agents:tap."
            })
    int debug(@Mixin AgentDebugCommand command) {
        return command.run(cli);
    }

    @Command(
            name = "delete",
            description = {
                "Deletes offline agents and their history, and prints what stays valid.",
                "It revokes nothing: see myrctl host decommission."
            })
    int delete(@Mixin AgentSelection agents) {
        return agents.run(cli, "delete", Operation.DELETE_AGENT, AgentCommand::deleteOne);
    }

    private static ActionAcceptedView deleteOne(RestClient server, String id) {
        Map<String, String> path = Map.of("id", id);
        String remains = "";
        try {
            remains = server.get(AgentDetailView.GET_AGENT, path).afterDeletion();
        } catch (RemoteException e) {
            // For an unknown or hidden agent, the deletion decides the error and the exit code.
            if (e.kind() != RemoteException.Kind.REFUSED) {
                throw e;
            }
        }
        server.delete(Operation.DELETE_AGENT, path);
        return new ActionAcceptedView(
                Value.ofTexts(
                        remains.isEmpty() ? Map.of() : Map.of("message", "done; " + remains)));
    }

    @Command(name = "reenroll", description = "Lets an agent connect with another credential.")
    int reenroll(
            @Mixin AgentSelection agents,
            @Option(
                            names = "--whole-host",
                            description =
                                    "Also the linked updater or collector; implied by --query.")
                    boolean wholeHost,
            @Mixin ReasonOption reason) {
        List<Parameter> query =
                wholeHost || agents.isSearch()
                        ? List.of(new Parameter("wholeHost", "true"))
                        : List.of();
        return agents.run(cli, "reenroll", Operation.REENROLL_AGENT, query, reason.body());
    }

    @Command(
            name = "revoke",
            description = {
                "Revokes a host's credential, and disconnects its collector and its updater.",
                "To admit the host again, run myrctl agent reenroll --whole-host, then the installer with an enrollment token."
            })
    int revoke(@Mixin AgentSelection agents, @Mixin ReasonOption reason) {
        return agents.run(cli, "revoke", Operation.REVOKE_AGENT, reason.body());
    }

    @Command(
            name = "credential",
            description = "Shows a host's credential, or changes its fleet limit.")
    int credential(
            @Parameters(paramLabel = "AGENT", description = AgentIdResolver.HELP) String agent,
            @Option(
                            names = "--fleet",
                            paramLabel = "FLEET",
                            description =
                                    "The only fleet whose host secrets the host may get; \"\" for none.")
                    @Nullable String fleet,
            @Option(
                            names = "--inherit-fleet",
                            description = "Follows the enrollment token's fleet limit again.")
                    boolean inherit,
            @Mixin ActionOptions options) {
        if (inherit && fleet != null) {
            throw CommandException.trouble("use either --fleet or --inherit-fleet");
        }
        Map<String, Value> change =
                fleet == null
                        ? Map.of("inherit", Value.of(true))
                        : Map.of("fleet", Value.of(fleet));
        return options.run(
                cli,
                server -> {
                    Map<String, String> path = Map.of("id", AgentIdResolver.id(server, agent));
                    return inherit || fleet != null
                            ? server.post(AgentCredentialView.LIMIT_AGENT_CREDENTIAL, path, change)
                            : server.get(AgentCredentialView.GET_AGENT_CREDENTIAL, path);
                },
                AgentCommand::describe);
    }

    private static String describe(AgentCredentialView credential) {
        String type = plain(credential.type().replace('_', ' '));
        String token = plain(credential.tokenName());
        if (token.isEmpty()) {
            return "credential: " + type;
        }
        String fleet = plain(credential.fleet());
        return "credential: %s%s\nenrollment token: %s\nfleet limit: %s (%s)"
                .formatted(
                        type,
                        credential.revoked() ? ", revoked" : "",
                        token,
                        fleet.isEmpty() ? "none" : fleet,
                        credential.fleetInherited() ? "from the token" : "set for this host");
    }
}
