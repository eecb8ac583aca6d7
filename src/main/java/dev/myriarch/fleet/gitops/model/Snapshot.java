package dev.myriarch.fleet.gitops.model;

import dev.myriarch.fleet.blueprint.BlueprintLibrary;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.ParameterValue;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.expansion.ReferenceExpander;
import dev.myriarch.fleet.blueprint.render.Explanation;
import dev.myriarch.fleet.blueprint.render.RenderRequest;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.blueprint.render.Renderer;
import dev.myriarch.fleet.blueprint.render.RequiredProcessor;
import dev.myriarch.fleet.blueprint.render.SelfTelemetry;
import dev.myriarch.platform.domain.AttributeView;
import dev.myriarch.platform.domain.BridgeLock;
import dev.myriarch.platform.domain.Selector;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Everything that a revision says, with templates parsed and chains worked out, so that rendering
 * thousands of agents is cheap. Immutable.
 */
public final class Snapshot {
    private final String revision;
    private final List<RepositoryObject> objects;
    private final List<Boundary> boundaries;

    /** By object key, the agents that a fleet or inventory in a limited directory can affect. */
    private final Map<String, Selector> limits;

    /** By object key, the limited directories around a fleet or inventory. */
    private final Map<String, Set<String>> directories;

    private final List<Fleet> fleets;
    private final Map<String, RolloutPolicy> policies;
    private final Map<String, Executor> executors;

    /** By name, whatever their files are called: a later one wins. */
    private final List<Inventory> inventories;

    /** The entries of all inventories, in the order in which they apply. */
    private final List<Inventory.Entry> entries;

    /** For each of {@link #entries}, the limited directories around its file. */
    private final List<Set<String>> entryDirectories;

    private final SelectorIndex entryIndex;
    private final SelectorIndex fleetIndex;
    private final Map<String, Fleet> fleetsByName;
    private final List<SampleAgent> samples;
    private final BlueprintLibrary blueprints;
    private final Renderer renderer;
    private final String publicUrl;
    private final Supplier<RepositorySecrets> secrets;
    private final boolean hasUpstreams;

    /** By fleet; empty where promotion does not apply, as for a candidate revision. */
    private final Optional<Map<String, PromotedRevision>> promoted;

    private final List<Fleet> declaredFleets;

    /**
     * @param objects in file order
     */
    public Snapshot(String revision, List<RepositoryObject> objects) {
        this(revision, objects, new ReferenceExpander());
    }

    /** A revision whose references expand in another way than this release's. */
    public Snapshot(
            String revision, List<RepositoryObject> objects, BlueprintLibrary.Expander expander) {
        this.revision = revision;
        this.objects = List.copyOf(objects);
        this.boundaries = of(Boundary.class);
        this.limits = new HashMap<>();
        this.directories = new HashMap<>();
        boundaries.forEach(this::addLimits);
        this.fleets =
                of(Fleet.class).stream()
                        .map(fleet -> limit(fleet).map(fleet::within).orElse(fleet))
                        .sorted(Comparator.comparing(Fleet::name))
                        .toList();
        this.policies = byName(of(RolloutPolicy.class));
        this.executors = byName(of(Executor.class));
        this.inventories =
                of(Inventory.class).stream().sorted(Comparator.comparing(Inventory::name)).toList();
        this.entries = inventories.stream().flatMap(this::limitedEntries).toList();
        this.entryDirectories =
                inventories.stream()
                        .flatMap(each ->
                                Collections.nCopies(each.entries().size(), directories(each))
                                        .stream())
                        .toList();
        this.entryIndex =
                new SelectorIndex(entries.stream().map(Inventory.Entry::selector).toList());
        this.fleetIndex =
                new SelectorIndex(fleets.stream().map(fleet -> fleet.match().selector()).toList());
        this.fleetsByName = byName(fleets);
        this.samples = of(SampleAgent.class);
        this.blueprints =
                new BlueprintLibrary(
                        of(BlueprintObject.class).stream().map(BlueprintObject::blueprint).toList(),
                        expander);
        this.renderer = new Renderer(blueprints, fleets.size());
        this.publicUrl = SelfTelemetry.PLACEHOLDER_URL;
        this.secrets = new Lazy<>(() -> new RepositorySecrets(this.objects, blueprints));
        this.hasUpstreams = fleets.stream().anyMatch(fleet -> !fleet.upstreams().isEmpty());
        this.promoted = Optional.empty();
        this.declaredFleets = fleets;
    }

    private Snapshot(
            Snapshot other, String publicUrl, Optional<Map<String, PromotedRevision>> promoted) {
        this.revision = other.revision;
        this.objects = other.objects;
        this.boundaries = other.boundaries;
        this.limits = other.limits;
        this.directories = other.directories;
        this.entryDirectories = other.entryDirectories;
        this.hasUpstreams = other.hasUpstreams;
        this.promoted = promoted;
        this.declaredFleets = other.declaredFleets;
        this.fleets =
                promoted.map(known ->
                                declaredFleets.stream()
                                        .map(fleet ->
                                                promoted(fleet, known)
                                                        .map(fleet::withVersionsOf)
                                                        .orElse(fleet))
                                        .toList())
                        .orElse(declaredFleets);
        this.policies = other.policies;
        this.executors = other.executors;
        this.inventories = other.inventories;
        this.entries = other.entries;
        this.entryIndex = other.entryIndex;
        this.fleetIndex = other.fleetIndex;
        this.fleetsByName = promoted.equals(other.promoted) ? other.fleetsByName : byName(fleets);
        this.samples = other.samples;
        this.blueprints = other.blueprints;
        this.renderer = other.renderer;
        this.publicUrl = publicUrl;
        this.secrets = other.secrets;
    }

    private void addLimits(Boundary boundary) {
        objects.stream()
                .filter(object -> object instanceof Fleet || object instanceof Inventory)
                .filter(boundary::contains)
                .map(object -> object.meta().key())
                .forEach(key -> {
                    limits.merge(key, boundary.agents(), Selector::and);
                    directories
                            .computeIfAbsent(key, _ -> new HashSet<>())
                            .add(boundary.directory());
                });
    }

    private Set<String> directories(RepositoryObject object) {
        return directories.getOrDefault(object.meta().key(), Set.of());
    }

    private Stream<Inventory.Entry> limitedEntries(Inventory inventory) {
        Optional<Selector> limit = limit(inventory);
        return inventory.entries().stream().map(entry -> entry.within(limit));
    }

    /** The same revision as the server at {@code url} renders it. Shares all parsed objects. */
    public Snapshot withPublicUrl(String url) {
        return new Snapshot(this, url, promoted);
    }

    /** Whether a fleet has {@code spec.rollout.after}. */
    public boolean hasUpstreams() {
        return hasUpstreams;
    }

    /** The same revision, in which a fleet with upstream fleets has its promoted versions. */
    public Snapshot withPromoted(Map<String, PromotedRevision> stored) {
        return promoted.equals(Optional.of(stored))
                ? this
                : new Snapshot(this, publicUrl, Optional.of(Map.copyOf(stored)));
    }

    /** The revision as Git has it, without promotions. */
    public Snapshot declared() {
        return promoted.isEmpty() ? this : new Snapshot(this, publicUrl, Optional.empty());
    }

    /** Empty for a fleet that follows this revision without waiting. */
    public Optional<PromotedRevision> promoted(String fleet) {
        return promoted.flatMap(known -> fleet(fleet).flatMap(each -> promoted(each, known)));
    }

    private static Optional<PromotedRevision> promoted(
            Fleet fleet, Map<String, PromotedRevision> known) {
        return fleet.updates()
                .after()
                .map(_ ->
                        known.getOrDefault(
                                fleet.name(),
                                PromotedRevision.none(
                                        fleet.name(), fleet.collector().distribution())));
    }

    /** The revision that a fleet follows; empty text while it has no promoted one. */
    public String revisionOf(String fleet) {
        return promoted(fleet).map(PromotedRevision::revision).orElse(revision);
    }

    /**
     * Whether the fleet has just got {@code after}, and the leader has not stored its promotion
     * yet. Its versions are unknown until then, although {@link #fleet} has none.
     */
    public boolean lacksPromotion(String fleet) {
        return promoted(fleet).isPresent() && !promoted.orElseThrow().containsKey(fleet);
    }

    /** The server that self-telemetry is sent to; a placeholder until {@link #withPublicUrl}. */
    public String publicUrl() {
        return publicUrl;
    }

    private <T extends RepositoryObject> List<T> of(Class<T> type) {
        return objects.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private static <T extends RepositoryObject> Map<String, T> byName(List<T> objects) {
        Map<String, T> byName = new TreeMap<>();
        objects.forEach(object -> byName.put(object.name(), object));
        return Collections.unmodifiableMap(byName);
    }

    public String revision() {
        return revision;
    }

    /** All objects in file order, sample agents included. */
    public List<RepositoryObject> objects() {
        return objects;
    }

    public List<ChangeObject> changes() {
        return of(ChangeObject.class);
    }

    /** All that name the fleet, also those of changes that it has had long ago. */
    public List<Declaration> declarations(String fleet) {
        return changes().stream()
                .filter(each -> each.fleets().contains(fleet))
                .flatMap(each -> each.declarations().stream())
                .toList();
    }

    public List<Boundary> boundaries() {
        return boundaries;
    }

    /**
     * The agents that all boundaries around a fleet or inventory allow; empty without a boundary.
     */
    public Optional<Selector> limit(RepositoryObject object) {
        return Optional.ofNullable(limits.get(object.meta().key()));
    }

    /** What all boundaries around the fleet require. */
    public List<RequiredProcessor> requiredProcessors(Fleet fleet) {
        return boundaries.stream()
                .filter(each -> !each.requiredProcessors().isEmpty() && each.contains(fleet))
                .flatMap(each -> each.requiredProcessors().stream())
                .toList();
    }

    /** Moving a file can change its limit while no object changes. */
    public boolean hasSameLimits(Snapshot other) {
        return limits.equals(other.limits) && directories.equals(other.directories);
    }

    /**
     * By name. Unlike in {@link #objects}, a selector includes the conditions of its boundaries.
     */
    public List<Fleet> fleets() {
        return fleets;
    }

    public Optional<Fleet> fleet(String name) {
        return Optional.ofNullable(fleetsByName.get(name));
    }

    /** As {@link FleetMatcher#candidates} of all fleets, through an index. */
    public List<Fleet> candidates(Map<String, String> view) {
        return fleetIndex.matching(view).stream().map(fleets::get).toList();
    }

    /** As {@link FleetMatcher#match} of all fleets, through an index. */
    public FleetMatcher.Match match(Map<String, String> view) {
        return FleetMatcher.best(candidates(view));
    }

    public Optional<RolloutPolicy> policy(String name) {
        return Optional.ofNullable(policies.get(name));
    }

    /** By the fleet's policy for configurations; the built-in policy has the default. */
    public RolloutPolicy.Joining joining(Fleet fleet) {
        return policy(fleet.updates().configPolicy())
                .map(policy -> policy.gates().joining())
                .orElse(RolloutPolicy.Joining.IMMEDIATE);
    }

    public Optional<Executor> executor(String name) {
        return Optional.ofNullable(executors.get(name));
    }

    public Set<String> policyNames() {
        return policies.keySet();
    }

    public Set<String> executorNames() {
        return executors.keySet();
    }

    /** In the order in which they apply: a later one wins. */
    public List<Inventory> inventories() {
        return inventories;
    }

    /** The entries of all inventories, in the order in which they apply. */
    List<Inventory.Entry> entries() {
        return entries;
    }

    /** The positions in {@link #entries} of those that match an agent, ascending. */
    List<Integer> matchingEntries(Map<String, String> view) {
        return ofOwnFleet(view, withinLimits(view));
    }

    /** The matching entries, except those whose boundary does not have the agent. */
    private List<Integer> withinLimits(Map<String, String> view) {
        List<Integer> matching = entryIndex.matching(view);
        if (limits.isEmpty()) {
            return matching;
        }
        // A limited inventory has no say in which agents are inside a boundary.
        Map<String, String> trusted =
                withLabels(
                        view,
                        matching.stream()
                                .filter(position -> entries.get(position).limit().isEmpty())
                                .toList());
        return matching.stream()
                .filter(position ->
                        entries.get(position)
                                .limit()
                                .map(limit -> limit.matches(trusted))
                                .orElse(true))
                .toList();
    }

    /** Without the limited entries whose directory does not have the fleet. */
    private List<Integer> allowedIn(Fleet fleet, List<Integer> positions) {
        return positions.stream()
                .filter(position -> directories(fleet).containsAll(entryDirectories.get(position)))
                .toList();
    }

    /** As {@link #allowedIn} the fleet that matches the agent. */
    private List<Integer> ofOwnFleet(Map<String, String> view, List<Integer> positions) {
        if (limits.isEmpty()
                || positions.stream().allMatch(position -> entryDirectories.get(position).isEmpty())
                || !(match(withLabels(view, positions))
                        instanceof FleetMatcher.Match.Member(Fleet fleet))) {
            return positions;
        }
        List<Integer> kept = allowedIn(fleet, positions);
        // Without their labels, the agent may have another fleet.
        return kept.size() == positions.size() ? kept : ofOwnFleet(view, kept);
    }

    private Map<String, String> withLabels(Map<String, String> view, List<Integer> positions) {
        Map<String, String> labelled = new HashMap<>(view);
        for (int position : positions) {
            entries.get(position)
                    .labels()
                    .forEach((label, value) ->
                            labelled.put(AttributeView.LABEL_PREFIX + label, value));
        }
        return labelled;
    }

    /** Whether more inventory entries match an agent than in an earlier revision. */
    public boolean hasNewEntryFor(Map<String, String> view, Snapshot earlier) {
        return matchingEntries(view).size() > earlier.matchingEntries(view).size();
    }

    /** The same revision, holding no second copy of the inventories that {@code other} has too. */
    public Snapshot sharingInventoriesWith(Snapshot other) {
        Map<String, Inventory> theirs = byName(other.inventories);
        List<RepositoryObject> shared = new ArrayList<>(objects);
        shared.replaceAll(object -> {
            Inventory same = theirs.get(object.name());
            return same != null && same.meta().equals(object.meta()) ? same : object;
        });
        return new Snapshot(revision, shared).withPublicUrl(publicUrl);
    }

    public List<SampleAgent> samples() {
        return samples;
    }

    /** For each blueprint, the names of the fleets that use or inherit it. */
    public Map<String, List<String>> fleetsByBlueprint() {
        Map<String, List<String>> users = new TreeMap<>();
        blueprints.all().forEach(blueprint -> users.put(blueprint.name(), new ArrayList<>()));
        for (Fleet fleet : fleets) {
            blueprints.chain(fleet.blueprint()).stream()
                    .flatMap(chain -> chain.layers().stream())
                    .forEach(layer ->
                            users.computeIfAbsent(layer.name(), _ -> new ArrayList<>())
                                    .add(fleet.name()));
        }
        return users;
    }

    /** Found at the first call. */
    public RepositorySecrets secrets() {
        return secrets.get();
    }

    public BlueprintLibrary blueprints() {
        return blueprints;
    }

    /**
     * What the inventory says of an agent.
     *
     * @param view its attribute view without the inventory; entries do not see each other's labels
     */
    public InventoryFacts inventory(Map<String, String> view) {
        return facts(matchingEntries(view));
    }

    /**
     * The same for an agent of this fleet, which a later revision may have moved there. Boundaries
     * then limit the entries by that fleet, not by the one that this revision gives the agent.
     */
    public InventoryFacts inventory(Map<String, String> view, Fleet fleet) {
        List<Integer> allowed = withinLimits(view);
        List<Integer> own = ofOwnFleet(view, allowed);
        boolean isMember =
                limits.isEmpty()
                        || (match(withLabels(view, own))
                                        instanceof FleetMatcher.Match.Member(Fleet member)
                                && member.name().equals(fleet.name()));
        return facts(isMember ? own : allowedIn(fleet, allowed));
    }

    private InventoryFacts facts(List<Integer> positions) {
        Map<String, String> labels = new LinkedHashMap<>();
        Map<String, ParameterValue> parameters = new HashMap<>();
        for (int position : positions) {
            labels.putAll(entries.get(position).labels());
            parameters.putAll(entries.get(position).parameters());
        }
        return new InventoryFacts(labels, parameters);
    }

    /**
     * @param labels labels without prefix
     * @param parameters values for blueprint parameters
     */
    public record InventoryFacts(
            Map<String, String> labels, Map<String, ParameterValue> parameters) {
        public InventoryFacts {
            labels = Map.copyOf(labels);
            parameters = Map.copyOf(parameters);
        }

        /** The values of {@code other} win. */
        public InventoryFacts with(InventoryFacts other) {
            Map<String, String> allLabels = new HashMap<>(labels);
            Map<String, ParameterValue> all = new HashMap<>(parameters);
            allLabels.putAll(other.labels);
            all.putAll(other.parameters);
            return new InventoryFacts(allLabels, all);
        }

        /** Without the values that {@code other} has too. */
        public InventoryFacts without(InventoryFacts other) {
            Map<String, String> ownLabels = new HashMap<>(labels);
            Map<String, ParameterValue> own = new HashMap<>(parameters);
            other.labels.forEach(ownLabels::remove);
            other.parameters.forEach((name, theirs) ->
                    own.computeIfPresent(
                            name, (_, ours) -> ours.value().equals(theirs.value()) ? null : ours));
            return new InventoryFacts(ownLabels, own);
        }
    }

    /**
     * An agent that need not exist, as selectors and templates see it: with the labels and
     * parameters of the inventory.
     *
     * @param labels as if from an enrollment token; those of the inventory win
     * @param components what its collector contains, when it is known
     */
    public RenderRequest.AgentContext hypothetical(
            Map<String, String> attributes,
            Map<String, String> labels,
            Optional<ComponentSet> components) {
        InventoryFacts facts = inventory(AttributeView.of(attributes, Map.of(), labels));
        Map<String, String> allLabels = new LinkedHashMap<>(labels);
        allLabels.putAll(facts.labels());
        return new RenderRequest.AgentContext(
                "",
                AttributeView.of(attributes, Map.of(), allLabels),
                facts.parameters(),
                components);
    }

    /** Renders the blueprint of a fleet for an agent. */
    public RenderResult render(Fleet fleet, RenderRequest.AgentContext agent) {
        return render(fleet, agent, Map.of());
    }

    /**
     * The same, ended when the time is over: the result then has the finding {@code
     * time_budget_exceeded}.
     */
    public RenderResult render(Fleet fleet, RenderRequest.AgentContext agent, TimeBudget budget) {
        return renderer.render(request(fleet, agent, Map.of()), budget::isExceeded);
    }

    /** The same for a real agent, whose configuration is needed again. */
    public RenderResult renderShared(
            Fleet fleet, RenderRequest.AgentContext agent, TimeBudget budget) {
        return renderer.renderShared(request(fleet, agent, Map.of()), budget::isExceeded);
    }

    /** The same as if the fleet had another name. */
    public RenderResult renderAs(String name, Fleet fleet, RenderRequest.AgentContext agent) {
        RenderRequest.FleetContext own = context(fleet, agent);
        var renamed =
                new RenderRequest.FleetContext(
                        name,
                        own.labels(),
                        own.parameters(),
                        own.selfTelemetry(),
                        own.requiredProcessors());
        return renderer.render(
                new RenderRequest(fleet.blueprint(), Origin.NONE, renamed, agent, Map.of()));
    }

    /** The same with values that somebody typed in for a preview. */
    public RenderResult render(
            Fleet fleet, RenderRequest.AgentContext agent, Map<String, ParameterValue> overrides) {
        return renderer.render(request(fleet, agent, overrides));
    }

    /**
     * Renders the blueprint of a fleet and says where each value comes from.
     *
     * @param path keys joined by {@code ::}; only what is at or below it is told; empty for all
     * @param isOver as in {@link #preview}
     */
    public Explanation explain(
            Fleet fleet,
            RenderRequest.AgentContext agent,
            Map<String, ParameterValue> overrides,
            String path,
            BooleanSupplier isOver) {
        return renderer.explain(request(fleet, agent, overrides), path, isOver);
    }

    /**
     * Renders any blueprint for somebody who looks at it, with the values of its parameters.
     *
     * @param fleet whose parameters and labels count; empty for the blueprint alone
     * @param isOver asked before each template; the result then has the finding {@code
     *     time_budget_exceeded}
     */
    public Explanation preview(
            String blueprint,
            Optional<Fleet> fleet,
            RenderRequest.AgentContext agent,
            Map<String, ParameterValue> overrides,
            BooleanSupplier isOver) {
        return renderer.preview(
                new RenderRequest(
                        blueprint,
                        fleet.map(each -> each.meta().at("spec.blueprint")).orElse(Origin.NONE),
                        fleet.map(each -> context(each, agent))
                                .orElse(RenderRequest.FleetContext.NONE),
                        agent,
                        overrides),
                isOver);
    }

    private RenderRequest.FleetContext context(Fleet fleet, RenderRequest.AgentContext agent) {
        // The collectors behind a Bridge have neither its token nor its instance UID.
        Optional<SelfTelemetry> selfTelemetry =
                fleet.selfTelemetry()
                        .filter(_ -> !BridgeLock.isBridge(agent.attributes(), Map.of()))
                        .map(settings -> settings.withPublicUrl(publicUrl));
        return new RenderRequest.FleetContext(
                fleet.name(),
                fleet.meta().labels(),
                fleet.parameters(),
                selfTelemetry,
                requiredProcessors(fleet));
    }

    private RenderRequest request(
            Fleet fleet, RenderRequest.AgentContext agent, Map<String, ParameterValue> overrides) {
        return new RenderRequest(
                fleet.blueprint(),
                fleet.meta().at("spec.blueprint"),
                context(fleet, agent),
                agent,
                overrides);
    }
}
