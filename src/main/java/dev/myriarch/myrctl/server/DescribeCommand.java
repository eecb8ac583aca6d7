package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.remote.RestClient.Parameter;
import dev.myriarch.myrctl.view.AgentDescription;
import dev.myriarch.myrctl.view.BlueprintDescription;
import dev.myriarch.myrctl.view.CommitDescription;
import dev.myriarch.myrctl.view.DescriptionBuilder;
import dev.myriarch.myrctl.view.FleetDescription;
import dev.myriarch.myrctl.view.RolloutDescription;
import dev.myriarch.myrctl.view.TermNotes;
import dev.myriarch.platform.gen.view.AgentDetailView;
import dev.myriarch.platform.gen.view.AgentEventListView;
import dev.myriarch.platform.gen.view.BlueprintDetailView;
import dev.myriarch.platform.gen.view.CommitDetailView;
import dev.myriarch.platform.gen.view.FleetDetailView;
import dev.myriarch.platform.gen.view.FleetPromotionView;
import dev.myriarch.platform.gen.view.RolloutTargetPageView;
import dev.myriarch.platform.gen.view.RolloutView;
import java.util.List;
import java.util.Map;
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
            cli.out().print(describe(server, kind, name));
            return 0;
        }
    }

    static String describe(RestClient server, ResourceTable kind, String name) {
        ResourceClient.Item item = new ResourceClient(server, kind).get(name);
        return TermNotes.appendedTo(text(server, kind, name, item));
    }

    private static String text(
            RestClient server, ResourceTable kind, String name, ResourceClient.Item item) {
        Value detail = item.detail();
        return switch (kind) {
            case AGENTS -> agent(server, new AgentDetailView(detail));
            case ROLLOUTS -> rollout(server, new RolloutView(detail));
            case COMMITS -> CommitDescription.of(new CommitDetailView(detail), name);
            case FLEETS -> {
                var fleet = new FleetDetailView(detail);
                yield FleetDescription.of(fleet, promotion(server, fleet.fleet().name()));
            }
            case BLUEPRINTS -> BlueprintDescription.of(new BlueprintDetailView(detail));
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

    private static String agent(RestClient server, AgentDetailView agent) {
        Map<String, String> path = Map.of("id", agent.summary().id());
        AgentEventListView events =
                server.get(AgentEventListView.LIST_AGENT_EVENTS, path, List.of(FIRST_FEW));
        return AgentDescription.of(agent, events.items());
    }

    private static String rollout(RestClient server, RolloutView rollout) {
        List<Parameter> failed = List.of(FIRST_FEW, new Parameter("status", "failed"));
        Map<String, String> path = Map.of("id", rollout.id());
        RolloutTargetPageView targets =
                server.get(RolloutTargetPageView.LIST_ROLLOUT_TARGETS, path, failed);
        return RolloutDescription.of(rollout, targets.items());
    }

    private static FleetPromotionView promotion(RestClient server, String fleet) {
        return server.get(FleetPromotionView.GET_FLEET_PROMOTION, Map.of("name", fleet));
    }
}
