package dev.myriarch.myrctl.adopt;

import dev.myriarch.fleet.blueprint.collector.ComponentFields;
import dev.myriarch.fleet.blueprint.collector.DescribedReleases;
import dev.myriarch.fleet.blueprint.render.SelfTelemetry;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** The GitOps objects that an import makes of existing configurations. Immutable once returned. */
public final class Adoption {
    private static final int GATEWAY_ONE_IN = 100;

    /** The label by which the fleets select their agents. */
    private static final String FLEET = "fleet";

    /** The label of an enrollment token that identifies a workload; pods have no fixed names. */
    private static final String WORKLOAD = "workload";

    private static final String HOST_NAME = "host.name";

    private static final Set<String> LEVELS = Set.of("none", "basic", "normal", "detailed");

    private final Options options;
    private final Map<String, String> files = new LinkedHashMap<>();
    private final List<Member> members = new ArrayList<>();

    /**
     * @param name of the blueprint, or the prefix of the fleets of a directory
     * @param collectorVersion of the sample agents
     * @param priority of the fleets; empty in a repository that has none yet
     */
    public record Options(
            Optional<String> name, Optional<String> collectorVersion, OptionalInt priority) {}

    /**
     * A configuration, its fleet, and the agent that must get it.
     *
     * @param labels of its enrollment token
     */
    public record Member(
            Source source,
            String fleet,
            Map<String, String> attributes,
            Map<String, String> labels) {}

    private Adoption(Options options) {
        this.options = options;
    }

    /** Each configuration gets a fleet, and similar ones share a blueprint. */
    public static Adoption fleetPerFile(List<Source> sources, Options options) {
        Adoption adoption = new Adoption(options);
        List<String> taken = new ArrayList<>();
        for (List<Source> group : SourceNames.groups(sources)) {
            String wanted = options.name().map(Names::label).orElse(SourceNames.common(group));
            adoption.addFleets(SourceNames.unique(wanted, taken), group);
        }
        return adoption;
    }

    /** Configurations of the same shape share a fleet, and an inventory has their differences. */
    public static Adoption fleetPerShape(List<Source> sources, Options options) {
        Map<Set<Object>, List<Source>> byShape = new LinkedHashMap<>();
        sources.forEach(
                each -> byShape.computeIfAbsent(each.shape(), _ -> new ArrayList<>()).add(each));
        List<List<Source>> groups = List.copyOf(byShape.values());
        List<String> names = FleetNames.of(groups, options.name());
        Adoption adoption = new Adoption(options);
        for (int at = 0; at < groups.size(); at++) {
            adoption.addSharedFleet(names.get(at), groups.get(at));
        }
        return adoption;
    }

    /** Texts of the files by their paths in the repository. */
    public Map<String, String> files() {
        return Collections.unmodifiableMap(files);
    }

    public List<Member> members() {
        return List.copyOf(members);
    }

    private void addFleets(String name, List<Source> sources) {
        SharedBlueprint blueprint = new SharedBlueprint(name, sources, false);
        add("blueprints", name, blueprint.text());
        for (int number = 0; number < sources.size(); number++) {
            Source source = sources.get(number);
            String fleet = source.name();
            List<String> comments = new ArrayList<>(blueprint.ownComment(number));
            comments.add(
                    "# Matches agents whose enrollment token has the label %s=%s."
                            .formatted(FLEET, fleet));
            comments.add("# Any attribute will do as well, such as host.name.");
            add(
                    "fleets",
                    fleet,
                    fleet(comments, fleet, name, blueprint.parameters(number), List.of(source)));
            Member member =
                    new Member(source, fleet, attributes(fleet + "-1"), Map.of(FLEET, fleet));
            members.add(member);
            add("samples/agents", fleet, sample(member, List.of(source), sources));
        }
    }

    private void addSharedFleet(String name, List<Source> sources) {
        SharedBlueprint blueprint =
                new SharedBlueprint(name, sources, sources.stream().noneMatch(Source::isWorkload));
        add("blueprints", name, blueprint.text());
        List<String> comment =
                List.of(
                        "# inventory/%s.yaml gives its hosts the label %s=%s and their parameters."
                                .formatted(name, FLEET, name));
        add("fleets", name, fleet(comment, name, name, Map.of(), sources));
        ObjectText inventory = new ObjectText(List.of(), "Inventory", name).line("  entries:");
        for (int number = 0; number < sources.size(); number++) {
            Source source = sources.get(number);
            inventory.lines(PartWriter.indented("    ", blueprint.ownComment(number)));
            if (source.isWorkload()) {
                inventory.line("    - selector:").line("        matchAttributes:");
                inventory.field(10, "labels." + WORKLOAD, Value.of(source.name()));
            } else {
                inventory.line("    - match:").field(8, HOST_NAME, Value.of(source.name()));
            }
            inventory.map(6, "labels", Map.of(FLEET, Value.of(name)));
            inventory.map(6, "parameters", blueprint.parameters(number));
            members.add(member(source, name));
        }
        add("inventory", name, inventory);
        add("samples/agents", name, sample(member(sources.getFirst(), name), sources, sources));
    }

    private static Member member(Source source, String fleet) {
        return source.isWorkload()
                ? new Member(
                        source,
                        fleet,
                        attributes(source.name() + "-0"),
                        Map.of(WORKLOAD, source.name()))
                : new Member(source, fleet, attributes(source.name()), Map.of());
    }

    private static Map<String, String> attributes(String hostName) {
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("service.name", "otelcol-contrib");
        attributes.put(HOST_NAME, hostName);
        attributes.put("os.type", "linux");
        return attributes;
    }

    private void add(String directory, String name, ObjectText object) {
        files.put(directory + "/" + name + ".yaml", object.text());
    }

    private ObjectText fleet(
            List<String> comments,
            String name,
            String blueprint,
            Map<String, Value> parameters,
            List<Source> sources) {
        // The server of an existing repository may be of a release that rejects these fields.
        boolean isNew = options.priority().isEmpty();
        String contents =
                isNew
                        ? ", contents: {oneIn: %d}"
                                .formatted(
                                        sources.stream().allMatch(Adoption::mayBeGateway)
                                                ? GATEWAY_ONE_IN
                                                : SelfTelemetry.DEFAULT_ONE_IN)
                        : "";
        boolean hasBytes = isNew && sources.stream().allMatch(Adoption::keepsOwnMetricsWithBytes);
        ObjectText fleet = new ObjectText(comments, "Fleet", name);
        options.priority().ifPresent(each -> fleet.field(2, "priority", Value.of(each)));
        return fleet.line("  selector:")
                .map(4, "matchAttributes", Map.of("labels." + FLEET, Value.of(name)))
                .field(2, "blueprint", Value.of(blueprint))
                .map(2, "parameters", parameters)
                .line(
                        "  # Not in the imported file: collectors report throughput and errors to the server.")
                .line(
                        "  selfTelemetry: {enabled: true%s%s}"
                                .formatted(hasBytes ? ", bytes: true" : "", contents));
    }

    /** Whether it reads no logs of its own host. */
    private static boolean mayBeGateway(Source source) {
        return Pipelines.of(source.original()).used("receivers").stream()
                .map(id -> id.split("/", 2)[0].replace("_", ""))
                .noneMatch(Set.of("filelog", "journald", "windowseventlog")::contains);
    }

    /** Bytes are measured with views, which can restore a known level but not every own view. */
    private static boolean keepsOwnMetricsWithBytes(Source source) {
        Value metrics = source.original().at("service").at("telemetry").at("metrics");
        return metrics.at("views").equals(Value.ofNull())
                && !(metrics.at("level") instanceof Value.Text(String level)
                        && !LEVELS.contains(level.toLowerCase(Locale.ROOT)));
    }

    /** Empty if no image has a version, or the oldest is older than all supported collectors. */
    private static Optional<String> oldestImage(List<Source> sources) {
        return sources.stream()
                .flatMap(each -> each.origin().collectorVersions().stream())
                .min(Comparator.naturalOrder())
                .map(Object::toString)
                .filter(each ->
                        ComponentFields.bundled().basis(Optional.of(each)).version().isPresent());
    }

    /**
     * @param own the configurations of its fleet
     * @param group the configurations of its blueprint
     */
    private ObjectText sample(Member member, List<Source> own, List<Source> group) {
        String version =
                options.collectorVersion()
                        .or(() -> oldestImage(own))
                        .orElseGet(() ->
                                DescribedReleases.oldestFor(
                                        group.stream().map(Source::original).toList()));
        return new ObjectText(
                        List.of(
                                "# Checks render what this agent would get. Give it what your agents report."),
                        "SampleAgent",
                        member.fleet())
                .map(2, "attributes", Value.ofTexts(member.attributes()).entries())
                .map(2, "labels", Value.ofTexts(member.labels()).entries())
                .field(2, "collectorVersion", Value.of(version));
    }
}
