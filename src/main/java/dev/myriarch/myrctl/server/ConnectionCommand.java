package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.ConfirmationPrompt;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.view.ActionAcceptedView;
import dev.myriarch.platform.gen.view.ConnectionOverviewView;
import dev.myriarch.platform.gen.view.ConnectionPlanView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The server URL, CA bundle and credential of hosts. */
@Command(
        name = "connection",
        description = "Rolls a new server URL, CA bundle or credential out to hosts.",
        footer = {"", ActionOptions.EXIT_CODES},
        synopsisSubcommandLabel = "ACTION",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class ConnectionCommand {
    private final CliContext cli;

    public ConnectionCommand(CliContext cli) {
        this.cli = cli;
    }

    /** One fleet or all; neither is a default. */
    static final class Fleets {
        @Option(names = "--fleet", paramLabel = "FLEET", description = "The hosts of this fleet.")
        private @Nullable String fleet;

        @Option(names = "--all", description = "The hosts of all fleets.")
        private boolean all;

        Optional<String> one() {
            if (all == (fleet != null)) {
                throw CommandException.trouble("add either --fleet FLEET or --all");
            }
            return Optional.ofNullable(fleet);
        }

        Map<String, Value> body(RequiredReasonOption reason) {
            Map<String, Value> body = reason.body();
            one().ifPresentOrElse(
                            name -> body.put("fleet", Value.of(name)),
                            () -> body.put("allFleets", Value.of(true)));
            return body;
        }
    }

    /** What to change. */
    static final class Parts {
        @Option(names = "--url", description = "The URL in the server's hosts.connection.url.")
        private boolean url;

        @Option(
                names = "--ca-bundle",
                description = "The certificates in the server's hosts.connection.caFile.")
        private boolean caBundle;

        @Option(
                names = "--credential",
                description =
                        "A new credential for each host, under its token's successor if there is one.")
        private boolean credential;

        List<String> names() {
            List<String> names = new ArrayList<>();
            if (url) {
                names.add("url");
            }
            if (caBundle) {
                names.add("ca_bundle");
            }
            if (credential) {
                names.add("credential");
            }
            if (names.isEmpty()) {
                throw CommandException.trouble("add --url, --ca-bundle or --credential");
            }
            return names;
        }
    }

    @Command(
            name = "status",
            description = "Shows which hosts still depend on an old URL, CA bundle or token.")
    int status(
            @Option(
                            names = "--fleet",
                            paramLabel = "FLEET",
                            defaultValue = "",
                            description = "Only the hosts of this fleet.")
                    String fleet,
            @Option(
                            names = "--limit",
                            paramLabel = "N",
                            defaultValue = "50",
                            description = "Hosts to list, by default 50; the counts cover all.")
                    int limit,
            @Mixin ActionOptions options) {
        List<RestClient.Parameter> query = new ArrayList<>();
        query.add(new RestClient.Parameter("limit", Integer.toString(limit)));
        if (!fleet.isEmpty()) {
            query.add(new RestClient.Parameter("fleet", fleet));
        }
        return options.run(
                cli,
                server -> server.get(ConnectionOverviewView.GET_CONNECTIONS, Map.of(), query),
                ConnectionFormatter::overview);
    }

    @Command(
            name = "change",
            description =
                    "Shows a preview, then starts a rollout in each fleet. For administrators.")
    int change(
            @Mixin Fleets fleets,
            @Mixin Parts parts,
            @Option(names = "--dry-run", description = "Shows the preview, and changes nothing.")
                    boolean dryRun,
            @Mixin RequiredReasonOption reason,
            @Mixin ConfirmationPrompt confirmation,
            @Mixin ActionOptions options) {
        List<RestClient.Parameter> query = new ArrayList<>();
        fleets.one().ifPresent(name -> query.add(new RestClient.Parameter("fleet", name)));
        parts.names().forEach(name -> query.add(new RestClient.Parameter("change", name)));
        Map<String, Value> body = dryRun ? Map.of() : fleets.body(reason);
        try (RestClient server = options.connect(cli)) {
            ConnectionPlanView plan =
                    server.get(ConnectionPlanView.GET_CONNECTION_PLAN, Map.of(), query);
            if (dryRun) {
                options.print(cli, plan, ConnectionFormatter::plan);
                return 0;
            }
            // With the prompt, so that the output is only the result.
            cli.err().print(ConnectionFormatter.plan(plan));
            cli.err().flush();
            confirmation.ask(cli, "Change the connection of these hosts");
            body.put(
                    "change",
                    new Value.Sequence(parts.names().stream().<Value>map(Value::of).toList()));
            options.print(
                    cli,
                    new ActionAcceptedView(
                            server.post(
                                    Operation.CHANGE_CONNECTION,
                                    Map.of(),
                                    new Value.Mapping(body))),
                    ActionOptions::message);
            return 0;
        }
    }

    @Command(
            name = "clear",
            description =
                    "Clears a request and ends its rollout. Hosts keep the connection that they have.")
    int clear(
            @Mixin Fleets fleets,
            @Mixin RequiredReasonOption reason,
            @Mixin ActionOptions options) {
        return options.post(cli, Operation.CLEAR_CONNECTION, Map.of(), fleets.body(reason));
    }
}
