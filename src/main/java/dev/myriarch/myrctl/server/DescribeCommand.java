package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.remote.RestClient.Parameter;
import dev.myriarch.myrctl.view.AgentDescription;
import dev.myriarch.myrctl.view.BlueprintDescription;
import dev.myriarch.myrctl.view.CommitDescription;
import dev.myriarch.myrctl.view.DescriptionBuilder;
import dev.myriarch.myrctl.view.FleetDescription;
import dev.myriarch.myrctl.view.RolloutDescription;
import dev.myriarch.myrctl.view.TerminalText;
import dev.myriarch.platform.gen.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows one item with what belongs to it, for people. */
@Command(
        name = "describe",
        description =
                "Shows an agent, fleet, blueprint, rollout or commit in detail. Scripts should use myrctl get -o json.",
        footer = {
            "",
            "Exit codes: 0 printed, 1 not found, 2 usage or other error, 4 not signed in or not permitted, 5 no response."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class DescribeCommand implements Callable<Integer> {
    private static final Parameter FIRST_FEW = new Parameter("limit", "10");

    private final CliContext cli;

    @Mixin private final ResourceArguments resource = new ResourceArguments();
    @Mixin private final ServerOptions options = new ServerOptions();

    public DescribeCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        ResourceTable kind = resource.kind();
        String name =
                resource.name()
                        .orElseThrow(() ->
                                CommandException.trouble(
                                        "describe %s needs a name; \"myrctl get %s\" lists them"
                                                .formatted(kind.singular(), kind.text())));
        try (RestClient server = options.connect(cli)) {
            cli.out().print(describe(cli, server, kind, name));
            return 0;
        }
    }

    static String describe(CliContext cli, RestClient server, ResourceTable kind, String name) {
        ResourceClient.Item item = new ResourceClient(server, kind).get(name);
        return TerminalText.of(cli, item.detail(), text(server, kind, name, item));
    }

    private static String text(
            RestClient server, ResourceTable kind, String name, ResourceClient.Item item) {
        Value detail = item.detail();
        return switch (kind) {
            case AGENTS ->
                    AgentDescription.of(
                            detail, related(server, Operation.LIST_AGENT_EVENTS, item, FIRST_FEW));
            case ROLLOUTS ->
                    RolloutDescription.of(
                            detail,
                            related(
                                    server,
                                    Operation.LIST_ROLLOUT_TARGETS,
                                    item,
                                    FIRST_FEW,
                                    new Parameter("status", "failed")));
            case COMMITS -> CommitDescription.of(detail, name);
            case FLEETS ->
                    FleetDescription.of(
                            detail,
                            promotion(server, ResponseFields.text(detail, "fleet.name"))
                                    .orElseGet(Value::emptyMapping));
            case BLUEPRINTS -> BlueprintDescription.of(detail);
            case HOSTS,
                    RELEASES,
                    CHANNELS,
                    HOST_SECRETS,
                    HOST_CREDENTIALS,
                    API_TOKENS,
                    ENROLLMENT_TOKENS ->
                    DescriptionBuilder.ofColumns(detail, kind.columns(true));
        };
    }

    private static List<Value> related(
            RestClient server, Operation operation, ResourceClient.Item item, Parameter... query) {
        Map<String, String> path = Map.of("id", ResponseFields.text(item.summary(), "id"));
        return ResponseFields.list(server.get(operation, path, List.of(query)), "items");
    }

    /** Empty on a server of an earlier release. */
    private static Optional<Value> promotion(RestClient server, String fleet) {
        try {
            return Optional.of(
                    server.get(Operation.GET_FLEET_PROMOTION, Map.of("name", fleet), List.of()));
        } catch (RemoteException e) {
            if (e.kind() != RemoteException.Kind.REFUSED) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
