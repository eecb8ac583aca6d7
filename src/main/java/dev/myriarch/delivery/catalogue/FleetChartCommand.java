package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.collector.HostReferences;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.ChartMode;
import dev.myriarch.fleet.blueprint.entry.ChartNeeds;
import dev.myriarch.fleet.blueprint.expansion.BlueprintOutline;
import dev.myriarch.fleet.blueprint.render.RenderRequest.AgentContext;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.DefaultCollector;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.platform.domain.Selector;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Derives from a fleet the Helm command whose pods join it: attributes from its selector, presets
 * and secrets from its configuration. Pure; confined to one request.
 */
public final class FleetChartCommand {
    /** The chart sets these, or the supervisor does. */
    private static final String PROVIDED_VARIABLES =
            "(OTEL_)?K8S_(POD_(NAME|IP)|NODE_(NAME|IP))|K8S_NODE_HOST|K8S_POD_UID|K8S_NAMESPACE_NAME|OTEL_K8S_NAMESPACE"
                    + "|(MY_)?POD_IP|POD_NAME|MYRIARCH_(ENROLLMENT_TOKEN|CA_FILE|OWN_LOGS)|HOSTNAME|SSL_CERT_FILE";

    /** Only a release with several workloads sets it. */
    private static final String GATEWAY_HOST = "MYRIARCH_GATEWAY_HOST";

    /** Attributes that no value of the chart may set, because the pod reports them itself. */
    private static final String REPORTED =
            "(os|host|service|labels)\\..*|k8s\\.(pod|node|namespace)\\.name|collector\\.workload";

    private static final int MAX_RELEASE_LENGTH = 36;

    private final Snapshot snapshot;
    private final TimeBudget budget;

    public FleetChartCommand(Snapshot snapshot, TimeBudget budget) {
        this.snapshot = snapshot;
        this.budget = budget;
    }

    /** Whether the command needs the values file of {@code myrctl init --kubernetes}. */
    public static boolean isOfStarter(Fleet fleet) {
        return !FleetWorkloads.of(fleet).isEmpty();
    }

    /**
     * @param endpoint where collectors connect
     * @param visible the fleets whose variables the caller may learn
     * @throws MyriarchException when no pod of the chart would join the fleet
     */
    public ChartCommand of(Fleet fleet, String endpoint, Predicate<Fleet> visible) {
        if (!isOfStarter(fleet)) {
            return ofSingleWorkload(fleet, endpoint);
        }
        ChartCommand command = ChartCommand.ofStarter(ChartCommand.VALUES_FILE);
        for (ChartMode mode : ChartMode.values()) {
            snapshot.fleets().stream()
                    .filter(each -> visible.test(each) && FleetWorkloads.of(each).contains(mode))
                    .flatMap(each -> secrets(render(each, pod(each, mode))).stream())
                    .filter(variable -> !variable.equals(GATEWAY_HOST))
                    .distinct()
                    .forEach(variable -> command.secret(mode, variable));
        }
        return command;
    }

    private ChartCommand ofSingleWorkload(Fleet fleet, String endpoint) {
        ChartMode mode = guessMode(fleet);
        AgentContext pod = pod(fleet, mode);
        requireMember(fleet, pod);
        byte[] config = render(fleet, pod);
        ChartCommand command = new ChartCommand(release(fleet));
        command.set("endpoint", endpoint);
        command.set("mode", mode.text());
        if (mode == ChartMode.NODE) {
            boolean readsPodLogs =
                    presets(config).stream().anyMatch(each -> each.name().equals("logsCollection"));
            // Docker links the pods' log files to this directory.
            command.setList(
                    "hostFolders",
                    readsPodLogs ? List.of("/var/lib/docker/containers") : List.of());
            command.set("updateStrategy.rollingUpdate.maxUnavailable", "10%");
            command.set("podSecurityContext.seLinuxOptions.type", "spc_t");
        }
        List<String> ports = otlpPorts(config);
        if (mode == ChartMode.GATEWAY && !ports.isEmpty()) {
            command.setList("readiness.ports", ports);
        }
        attributes(fleet)
                .forEach((key, value) ->
                        command.set("attributes." + key.replace(".", "\\."), value));
        presets(config).stream()
                .filter(each -> each.modes().contains(mode))
                .forEach(command::enable);
        secrets(config).forEach(variable -> command.secret("", variable));
        return command;
    }

    /** The names of Services begin with it, so it must begin with a letter. */
    private static String release(Fleet fleet) {
        String name =
                fleet.name().replaceAll("[^a-z0-9]+", "-").replaceFirst("^(?![a-z])", "fleet-");
        return name.substring(0, Math.min(name.length(), MAX_RELEASE_LENGTH)).replaceFirst("-$", "")
                + "-collector";
    }

    /** The first workload that allows all presets of the configuration. */
    private ChartMode guessMode(Fleet fleet) {
        if (attributes(fleet).containsKey("k8s.daemonset.name")) {
            return ChartMode.NODE;
        }
        List<ChartNeeds.Preset> presets = presets(render(fleet, pod(fleet, ChartMode.GATEWAY)));
        return List.of(ChartMode.GATEWAY, ChartMode.NODE, ChartMode.CLUSTER).stream()
                .filter(mode -> presets.stream().allMatch(each -> each.modes().contains(mode)))
                .findFirst()
                .orElseThrow(() ->
                        refused(
                                fleet,
                                "its configuration has sources for nodes and for the whole cluster; give each a fleet"));
    }

    private static Map<String, String> attributes(Fleet fleet) {
        Map<String, String> attributes = new TreeMap<>();
        for (Selector.Condition condition : fleet.match().selector().exactConditions()) {
            if (!condition.key().matches(REPORTED) && condition.key().matches("[\\w.-]+")) {
                attributes.putIfAbsent(condition.key(), condition.values().getFirst());
            }
        }
        return attributes;
    }

    private AgentContext pod(Fleet fleet, ChartMode mode) {
        Map<String, String> attributes = new HashMap<>();
        attributes.put("os.type", "linux");
        attributes.put("service.name", "otelcol-contrib");
        attributes.put("service.version", DefaultCollector.VERSION);
        attributes.put("site.type", "kubernetes");
        attributes.put("k8s.namespace.name", "telemetry");
        if (isOfStarter(fleet)) {
            attributes.put(FleetWorkloads.ATTRIBUTE, mode.text());
        }
        List.of(
                        "host.name",
                        "k8s.pod.name",
                        "k8s.node.name",
                        mode == ChartMode.NODE ? "k8s.daemonset.name" : "k8s.statefulset.name")
                .forEach(key -> attributes.put(key, "new"));
        attributes.putAll(attributes(fleet));
        return snapshot.hypothetical(attributes, Map.of(), Optional.empty());
    }

    private void requireMember(Fleet fleet, AgentContext pod) {
        List<String> misses = fleet.match().selector().misses(pod.attributes());
        if (!misses.isEmpty()) {
            throw refused(fleet, "its selector requires that " + String.join(" and ", misses));
        }
        if (!snapshot.match(pod.attributes()).equals(new FleetMatcher.Match.Member(fleet))) {
            throw refused(fleet, "another fleet selects them with the same or a higher priority");
        }
    }

    private byte[] render(Fleet fleet, AgentContext pod) {
        return switch (snapshot.render(fleet, pod, budget)) {
            case RenderResult.Rendered rendered -> rendered.body();
            case RenderResult.Failed _ ->
                    throw refused(
                            fleet,
                            "its blueprint does not render for them; myrctl render shows why");
        };
    }

    private static List<String> secrets(byte[] config) {
        return HostReferences.of(config).stream()
                .filter(reference -> reference.startsWith("${env:"))
                .map(reference -> reference.substring("${env:".length(), reference.length() - 1))
                .filter(variable -> !variable.matches(PROVIDED_VARIABLES))
                .toList();
    }

    /** The names of the chart's ports on which a pipeline receives OTLP. */
    private static List<String> otlpPorts(byte[] body) {
        Value config = parse(body);
        List<Value> protocols =
                config.at("service").at("pipelines").entriesOrEmpty().values().stream()
                        .flatMap(pipeline -> pipeline.at("receivers").textsOrEmpty().stream())
                        .filter(id -> BlueprintOutline.type(id).equals("otlp"))
                        .map(id -> config.at("receivers").at(id).at("protocols"))
                        .toList();
        return Stream.of(Map.entry("grpc", ":4317"), Map.entry("http", ":4318"))
                .filter(port ->
                        protocols.stream()
                                .anyMatch(each ->
                                        each.at(port.getKey()).at("endpoint")
                                                        instanceof Value.Text(String address)
                                                && address.endsWith(port.getValue())))
                .map(port -> "otlp-" + port.getKey())
                .toList();
    }

    private static Value parse(byte[] config) {
        return YamlReader.read(config, YamlLimits.defaults()).getFirst().toValue();
    }

    /**
     * The presets of the entries whose first component the configuration has, or whose mounts it
     * names.
     */
    private static List<ChartNeeds.Preset> presets(byte[] body) {
        Value config = parse(body);
        String receivers = config.at("receivers").toString();
        return Catalogue.bundled().entries().stream()
                .flatMap(entry ->
                        entry
                                .configuration()
                                .chart()
                                .preset()
                                .filter(preset ->
                                        preset.mounts().isEmpty()
                                                ? hasComponent(config, entry)
                                                : preset.mounts().keySet().stream()
                                                        .allMatch(receivers::contains))
                                .stream())
                .toList();
    }

    private static boolean hasComponent(Value config, CatalogueEntry entry) {
        ComponentKind kind =
                entry.category() == CatalogueEntry.Category.SOURCE
                        ? ComponentKind.RECEIVER
                        : ComponentKind.PROCESSOR;
        Set<String> types =
                types(
                        YamlReader.read(entry.configuration().main(), YamlLimits.defaults())
                                .getFirst()
                                .toValue(),
                        kind);
        return types(config, kind).containsAll(types);
    }

    private static Set<String> types(Value config, ComponentKind kind) {
        Set<String> types = new HashSet<>();
        config.at(kind.plural())
                .entriesOrEmpty()
                .keySet()
                .forEach(id ->
                        types.add(ComponentAliases.presentName(kind, BlueprintOutline.type(id))));
        return types;
    }

    private static MyriarchException refused(Fleet fleet, String reason) {
        return new MyriarchException(
                ErrorCode.VALIDATION_FAILED,
                "pods of the collector chart cannot run the fleet %s: %s"
                        .formatted(fleet.name(), reason));
    }
}
