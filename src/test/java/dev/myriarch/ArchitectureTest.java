package dev.myriarch;

import static dev.myriarch.Layers.shortName;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.PackageTable.Rule;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Holds the layout of docs/develop/architecture.md against the classes. */
class ArchitectureTest {
    private static final List<CompiledClass> CLASSES =
            CompiledClass.readAll(Path.of("target/classes/dev/myriarch"));

    private static final Map<String, Rule> RULES =
            PackageTable.rules().stream()
                    .collect(
                            Collectors.toMap(
                                    Rule::name, rule -> rule, (one, _) -> one, TreeMap::new));

    /** For each package of the product, the other packages that its classes use. */
    private static final Map<String, Set<String>> USES = uses();

    @Test
    void topLevelHasOnlyLayersAndPrograms() {
        Set<String> expected = new TreeSet<>(Layers.LAYERS);
        expected.addAll(Layers.PROGRAMS);

        assertThat(USES.keySet().stream().map(Layers::topLevel).distinct())
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void layersUseOnlyLowerLayers() {
        assertThat(
                        internalEdges((from, to) -> {
                            String upper = Layers.topLevel(from);
                            String lower = Layers.topLevel(to);
                            return !upper.equals(lower) && Layers.rank(upper) <= Layers.rank(lower);
                        }))
                .as("only myriarchd dev may use another program, to run a simulated fleet")
                .allMatch(edge -> edge.matches("app\\.dev uses sim(\\..*)?"));
    }

    @Test
    void partsUseOnlyLowerPartsOfTheirPackage() {
        assertThat(
                        internalEdges((from, to) -> {
                            List<String> order = Layers.PARTS.get(Layers.owner(from));
                            return order != null
                                    && Layers.owner(from).equals(Layers.owner(to))
                                    && order.indexOf(Layers.part(from))
                                            < order.indexOf(Layers.part(to));
                        }))
                .isEmpty();
    }

    @Test
    void orderOfASplitPackageListsAllOfItsParts() {
        Layers.PARTS.forEach((owner, order) ->
                assertThat(
                                USES.keySet().stream()
                                        .filter(name -> Layers.owner(name).equals(owner))
                                        .map(Layers::part)
                                        .distinct())
                        .as(owner)
                        .containsExactlyInAnyOrderElementsOf(order));
    }

    @Test
    void everyPackageUsesOnlyWhatTheTableAllows() {
        Set<String> violations = new TreeSet<>();
        for (CompiledClass type : CLASSES) {
            Optional<Rule> rule = ruleOf(type.packageName());
            if (rule.isEmpty()) {
                continue;
            }
            for (String target : type.usedPackages()) {
                if (!allowed(rule.get(), target)) {
                    violations.add(rule.get().name() + " uses " + target + ": " + type.name());
                }
            }
        }
        assertThat(violations).isEmpty();
    }

    @Test
    void everyPackageOutsideOfAppHasARule() {
        assertThat(USES.keySet())
                .filteredOn(name -> ruleOf(name).isEmpty())
                .allMatch(name -> Layers.topLevel(name).equals("app"));
    }

    @Test
    void everyRuleOfTheTableMatchesAPackageWithClasses() {
        Set<String> used = new TreeSet<>();
        USES.keySet().forEach(name -> ruleOf(name).ifPresent(rule -> used.add(rule.name())));
        assertThat(used).isEqualTo(RULES.keySet());
    }

    @Test
    void edgesNameKnownPackagesAndGiveAReason() {
        Set<String> known = new TreeSet<>(RULES.keySet());
        USES.keySet().forEach(name -> known.add(shortName(name)));
        for (Rule rule : RULES.values()) {
            assertThat(rule.mayUse().keySet()).as(rule.name()).isSubsetOf(known);
            assertThat(rule.mayUse().values()).as(rule.name()).noneMatch(String::isBlank);
        }
    }

    @Test
    void packagesHaveNoCycles() {
        assertThat(inCycles(Layers::shortName)).isEmpty();
    }

    /** Counts {@code agent} and {@code agent.api} as one, so that no handler points upward. */
    @Test
    void capabilitiesHaveNoCycles() {
        assertThat(inCycles(Layers::owner)).isEmpty();
    }

    @Test
    void coresReadNoClockWriteNoLogAndDoNoIo() {
        Set<String> violations = new TreeSet<>();
        for (CompiledClass type : CLASSES) {
            if (!isCore(shortName(type.packageName()))) {
                continue;
            }
            for (String call : type.accesses()) {
                if (forbiddenInCore(call)) {
                    violations.add(type.name() + " calls " + call);
                }
            }
        }
        assertThat(violations).isEmpty();
    }

    /** Whoever calls out by other means could be sent to what only the server can reach. */
    @Test
    void onlyOutboundConnectsToOthers() {
        Set<String> found = new TreeSet<>();
        for (CompiledClass type : CLASSES) {
            for (String call : type.accesses()) {
                if (connects(call)) {
                    found.add(shortName(type.name()).replaceFirst("[$].*", ""));
                }
            }
        }
        assertThat(found)
                .containsExactlyInAnyOrder(
                        "outbound.Outbound",
                        // Asks its own server.
                        "app.cli.HealthCheck",
                        // Runs on the machine of its user.
                        "myrctl.remote.RestClient",
                        // Only to loopback, where the collector of a pipeline test listens.
                        "myrctl.syslog.SyslogSender",
                        // For programs that are agents: the updater and the simulator.
                        "http.client.Dialer",
                        "sim.AgentCounts",
                        "sim.Downloads",
                        "sim.connection.KeepAliveConnection",
                        "sim.torture.RawPeer");
    }

    private static boolean connects(String call) {
        return call.startsWith("java.net.http.HttpClient.newHttpClient")
                || call.startsWith("java.net.http.HttpClient.newBuilder")
                || call.equals("java.net.Socket.<init>")
                || call.equals("java.net.Socket.connect")
                || call.equals("java.net.DatagramSocket.<init>")
                || call.equals("java.nio.channels.SocketChannel.open")
                || call.equals("java.nio.channels.SocketChannel.connect")
                || call.equals("java.nio.channels.AsynchronousSocketChannel.open")
                || call.equals("java.net.URL.openConnection")
                || call.equals("java.net.URL.openStream")
                || call.equals("java.net.URL.getContent")
                || call.equals("javax.net.SocketFactory.createSocket")
                || call.equals("javax.net.ssl.SSLSocketFactory.getDefault");
    }

    /** So that the pages of the reference name all of them. */
    @Test
    void eventsAreMadeByTheirTypes() {
        Map<String, Set<String>> makers =
                Map.of(
                        "agent.AgentEvent",
                        // They read stored ones, and sum up several.
                        Set.of(
                                "agent.AgentEventType",
                                "agent.pg.AgentStorePg",
                                "opamp.session.ConnectionEvents"),
                        "audit.AuditEvent",
                        Set.of("audit.AuditAction", "audit.pg.AuditReaderPg"));
        assertThat(makersOf(makers.keySet())).isEqualTo(makers);
    }

    private static Map<String, Set<String>> makersOf(Set<String> types) {
        Map<String, Set<String>> found = new TreeMap<>();
        for (CompiledClass type : CLASSES) {
            for (String target : type.constructedTypes()) {
                String made = target.startsWith(PackageTable.ROOT) ? shortName(target) : target;
                if (types.contains(made)) {
                    found.computeIfAbsent(made, _ -> new TreeSet<>()).add(shortName(type.name()));
                }
            }
        }
        return found;
    }

    /** A new way to a host must compare its configuration with the holds, or say why not. */
    @Test
    void onlyClassesThatRespectHoldsCreateOffers() {
        Map<String, Set<String>> makers =
                Map.of(
                        "rollout.decision.Change$OfferConfig",
                        Set.of(
                                // For the targets of a rollout, which HoldGuard has compared.
                                "rollout.engine.RolloutDraft",
                                // For an undo, which no hold pauses.
                                "rollout.plan.CatchUpRules",
                                // For the catch-ups that HoldGuard has found free of held changes.
                                "rollout.plan.CatchUpRules$Pass"),
                        // For joining agents: a matching hold gives them the last good revision.
                        "assignment.JoiningAgent$Offer",
                        Set.of("assignment.JoiningAgent", "assignment.JoiningAgent$Offer"),
                        // They store that offer, or keep the present one.
                        "assignment.AssignmentChange",
                        Set.of(
                                "assignment.AssignmentChange",
                                "assignment.AssignmentDecider",
                                "assignment.AssignmentDecider$Membership",
                                "assignment.AssignmentDecider$Outcome"));

        assertThat(makersOf(makers.keySet())).isEqualTo(makers);
    }

    /** A constructor accepts swapped arguments of one type; the builder names each. */
    @Test
    void apiRecordsWithABuilderAreBuiltByName() {
        String generated = PackageTable.ROOT + ".platform.gen";
        Set<String> constructors =
                CLASSES.stream()
                        .filter(type -> type.packageName().equals(generated))
                        .map(CompiledClass::name)
                        .filter(name -> name.endsWith("Dto$Builder"))
                        .map(name -> name.replace("$Builder", ".<init>"))
                        .collect(Collectors.toSet());
        Set<String> violations = new TreeSet<>();
        for (CompiledClass type : CLASSES) {
            if (type.packageName().equals(generated)) {
                continue;
            }
            for (String call : type.accesses()) {
                if (constructors.contains(call)) {
                    violations.add(type.name() + " calls " + call);
                }
            }
        }
        assertThat(constructors).contains(generated + ".RolloutDto.<init>");
        assertThat(violations)
                .as("use the builder, which starts with the first field: RolloutDto.withId(id)")
                .isEmpty();
    }

    /** A second answer to "which version" would sooner or later be another one. */
    @Test
    void onlyTheResolverPutsGitAndTheChoiceOfAVersionTogether() {
        Set<String> readers = new TreeSet<>();
        for (CompiledClass type : CLASSES) {
            for (String call : type.accesses()) {
                if (call.endsWith("Fleet$Collector.version")) {
                    readers.add(shortName(type.packageName()));
                }
            }
        }
        // Git shows and checks what it declares itself; myrctl does so without a server.
        assertThat(readers)
                .containsExactlyInAnyOrder(
                        "gitops.model",
                        "gitops.validate",
                        "gitops.api",
                        // A promotion compares what two revisions declare.
                        "assignment",
                        "myrctl.repo",
                        "myrctl.collector",
                        "myrctl.fix",
                        "version",
                        "version.api");
    }

    @Test
    void everyPackageIsNullMarked() {
        Set<String> unmarked = new TreeSet<>();
        for (CompiledClass type : CLASSES) {
            String name = type.packageName();
            if (isGenerated(name)) {
                continue;
            }
            if (!type.isInNullMarkedPackage()) {
                unmarked.add(name);
            }
        }
        assertThat(unmarked).isEmpty();
    }

    private static boolean allowed(Rule rule, String target) {
        if (!target.startsWith(PackageTable.ROOT)) {
            return target.isEmpty()
                    || target.startsWith("java.")
                    || target.startsWith("javax.")
                    || target.startsWith("com.sun.net.httpserver")
                    || target.startsWith("org.jspecify")
                    || rule.libraries().stream().anyMatch(target::startsWith);
        }
        String owner = Layers.owner(target);
        boolean isOutsider = !rule.name().split("[.]")[0].equals(owner);
        if (isOutsider && Layers.PARTS.containsKey(owner)) {
            return rule.mayUse().containsKey(shortName(target));
        }
        return ruleOf(target)
                .map(Rule::name)
                .filter(name -> name.equals(rule.name()) || rule.mayUse().containsKey(name))
                .isPresent();
    }

    /** The rule of the package, or of the nearest package above it. */
    private static Optional<Rule> ruleOf(String packageName) {
        String name = shortName(packageName);
        while (!name.isEmpty()) {
            Rule rule = RULES.get(name);
            if (rule != null) {
                return Optional.of(rule);
            }
            int dot = name.lastIndexOf('.');
            name = dot < 0 ? "" : name.substring(0, dot);
        }
        return Optional.empty();
    }

    private static Map<String, Set<String>> uses() {
        Map<String, Set<String>> uses = new TreeMap<>();
        for (CompiledClass type : CLASSES) {
            if (!type.name().endsWith(".package-info")) {
                Set<String> targets =
                        uses.computeIfAbsent(type.packageName(), _ -> new TreeSet<>());
                type.usedPackages().stream()
                        .filter(target -> target.startsWith(PackageTable.ROOT))
                        .forEach(targets::add);
            }
        }
        return uses;
    }

    /** The edges between packages of the product that match, each as {@code from uses to}. */
    private static List<String> internalEdges(BiPredicate<String, String> matches) {
        List<String> edges = new ArrayList<>();
        USES.forEach((from, targets) ->
                targets.stream()
                        .filter(to -> matches.test(from, to))
                        .forEach(to -> edges.add(shortName(from) + " uses " + shortName(to))));
        return edges;
    }

    /** The groups of packages that can reach themselves through another group. */
    private static List<String> inCycles(UnaryOperator<String> groupOf) {
        Map<String, Set<String>> graph = new TreeMap<>();
        USES.forEach((from, targets) -> {
            Set<String> groups = graph.computeIfAbsent(groupOf.apply(from), _ -> new TreeSet<>());
            targets.stream().map(groupOf).forEach(groups::add);
            groups.remove(groupOf.apply(from));
        });
        return graph.keySet().stream()
                .filter(group -> reachable(graph, group).contains(group))
                .toList();
    }

    private static Set<String> reachable(Map<String, Set<String>> graph, String start) {
        Set<String> seen = new TreeSet<>();
        List<String> open = new ArrayList<>(graph.getOrDefault(start, Set.of()));
        while (!open.isEmpty()) {
            String next = open.removeLast();
            if (seen.add(next)) {
                open.addAll(graph.getOrDefault(next, Set.of()));
            }
        }
        return seen;
    }

    private static boolean isGenerated(String packageName) {
        return packageName.startsWith(PackageTable.ROOT + ".lib.proto");
    }

    /** Cores, with all of their parts but the adapters. */
    private static boolean isCore(String name) {
        return name.matches(
                        "(domain|template|redaction|agent|blueprint|gitops|masking|assignment|audit|rollout"
                                + "|promotion|history|recovery|catalogue|version|dataflow"
                                + "|opamp\\.decision|updater\\.agent)(\\..*)?")
                && !name.matches(".*\\.(api|pg|io|git|otlp)");
    }

    private static boolean forbiddenInCore(String call) {
        return call.equals("java.time.Instant.now")
                || call.equals("java.lang.System.currentTimeMillis")
                || call.equals("java.lang.System.exit")
                || call.equals("java.lang.System.getLogger")
                || call.equals("java.lang.System.getenv")
                || call.equals("java.lang.Thread.sleep")
                || call.startsWith("java.nio.file.Files.")
                || call.startsWith("java.net.http.")
                || call.startsWith("java.sql.");
    }
}
