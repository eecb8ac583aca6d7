package dev.myriarch.delivery.promotion;

import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetComparison;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.assignment.RevisionStore;
import dev.myriarch.fleet.assignment.TestComparison;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.TestRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules on real repositories and renderings, without a database. Staging completes each commit
 * at once, and is observed every minute. Revisions are numbers from 0.
 */
final class RenderedPromotion {
    static final int SOAK = 5;

    /** Each fills a setting: as it is, with the host's name, in a list, and in a per-host key. */
    static final List<String> PARAMETERS =
            List.of("plain", "other", "perHost", "inList", "underKey");

    static final String PIPELINE =
            """
            receivers: {otlp: %s}
            exporters: {debug: {}}
            service: {pipelines: {logs: {receivers: [otlp], exporters: [debug]}}}
            """;

    private static final String CONFIG =
            """
            extensions:
              pprof:
                plain: "[[ .params.plain ]]"
                other: "[[ .params.other ]]"
                per_host: "[[ .params.perHost ]] HOST"
                in_list: ["[[ .params.inList ]] HOST"]
                "of HOST": "[[ .params.underKey ]]"
                list: %s
                by_rack: "[[ .params.byRack ]] [[ .agent.attributes.rack ]]"
            """
                    .replace("HOST", "[[ index .agent.attributes `host.name` ]]");

    /** A key that a fleet has only if it sets the parameter. */
    private static final String ADDED_KEY =
            """
            fragments:
              - name: added
                when: '[[ ne .params.added "first" ]]'
                config: {extensions: {pprof: {added: "[[ .params.added ]]"}}}
            """;

    /**
     * The defaults of the blueprint, and the parameters of each fleet and of the first production
     * host.
     */
    final Map<String, String> shared = new TreeMap<>();

    final Map<String, String> staging = new TreeMap<>();
    final Map<String, String> production = new TreeMap<>();
    final Map<String, String> oneHost = new TreeMap<>();
    final List<String> list = new ArrayList<>();

    /** Of the collector in both fleets; empty for none. */
    String version = "";

    /** The settings of the only receiver. */
    String receiver = "{}";

    /** The steps of the logs pipeline. */
    String steps = "";

    /** A further item of the blueprint's fragments. */
    String fragment = "";

    Promotion promotion;

    private final List<Snapshot> revisions = new ArrayList<>();
    private final List<Mark> marks = new ArrayList<>();
    private final FleetComparison comparison;
    private Instant now = Instant.EPOCH;

    RenderedPromotion(int stagingHosts, int productionHosts) {
        this(stagingHosts, productionHosts, Map.of());
    }

    RenderedPromotion(int stagingHosts, int productionHosts, Map<String, String> ofOneHost) {
        oneHost.putAll(ofOneHost);
        comparison =
                TestComparison.of(Map.of("staging", stagingHosts, "production", productionHosts));
        revisions.add(snapshot());
        promotion =
                CommitRules.running(
                        "production",
                        new Fleet.After(List.of("staging"), Duration.ofMinutes(SOAK)),
                        PromotedRevision.of("0", fleet()),
                        now);
    }

    private Snapshot snapshot() {
        String parameters =
                Stream.concat(PARAMETERS.stream(), Stream.of("byRack", "added"))
                        .map(name ->
                                "{name: %s, type: string, default: %s}"
                                        .formatted(name, shared.getOrDefault(name, "first")))
                        .collect(Collectors.joining(", "));
        String fleet =
                "selector: {matchAttributes: {env: %s}}\nblueprint: b\nparameters: %s"
                        + (version.isEmpty() ? "" : "\ncollector: {version: " + version + "}");
        TestRepository repository =
                TestRepository.empty()
                        .object(
                                "Blueprint",
                                "b",
                                "parameters: [%s]\n%sconfig:\n%s"
                                        .formatted(
                                                parameters,
                                                steps.isEmpty()
                                                        ? ""
                                                        : "steps: {logs: [%s]}\n".formatted(steps),
                                                (PIPELINE.formatted(receiver)
                                                                        + CONFIG.formatted(list))
                                                                .indent(2)
                                                        + ADDED_KEY
                                                        + fragment))
                        .object("Fleet", "staging", fleet.formatted("staging", yaml(staging)))
                        .object(
                                "Fleet",
                                "production",
                                fleet.formatted("production", yaml(production)));
        if (!oneHost.isEmpty()) {
            repository =
                    repository.object(
                            "Inventory",
                            "hosts",
                            "entries: [{match: {host.name: production-0}, parameters: %s}]"
                                    .formatted(yaml(oneHost)));
        }
        return new Snapshot("" + revisions.size(), repository.snapshot().objects());
    }

    private static String yaml(Map<String, String> values) {
        return Json.write(Value.ofTexts(values));
    }

    private Fleet fleet() {
        return revisions.getLast().fleet("production").orElseThrow();
    }

    int head() {
        return revisions.size() - 1;
    }

    void commit(Map<String, String> where, String parameter, String value) {
        where.put(parameter, value);
        commit();
    }

    void commit() {
        now = now.plusMillis(1);
        revisions.add(snapshot());
        var history =
                new AssignmentHistory(
                        revisions.getLast(),
                        Map.of(),
                        () -> new RevisionStore.State("" + head(), now, Map.of()),
                        revision -> Optional.of(revisions.get(Integer.parseInt(revision))),
                        _ -> Map.of());
        promotion =
                CommitRules.add(
                        promotion,
                        new CommitComparison(history, comparison, promotion)
                                .ofActive(fleet(), Map.of()),
                        now);
        promotion = decide();
    }

    boolean isFailing() {
        return !marks.isEmpty() && marks.getLast().isOpen();
    }

    /** Marks the latest revision in staging. */
    void fail() {
        fail(Mark.Trigger.CONFIGURATION);
    }

    void fail(Mark.Trigger trigger) {
        marks.add(
                new Mark(
                        "m" + marks.size(),
                        new Mark.Origin(
                                "" + head(),
                                new UUID(0, head()),
                                now,
                                trigger,
                                List.of("" + (head() - 1))),
                        new Mark.Failure(
                                Mark.Kind.REGRESSION,
                                "",
                                "all logs are dropped",
                                List.of(),
                                List.of(),
                                now,
                                ""),
                        "",
                        Optional.empty()));
        promotion = decide();
    }

    /** Ends the mark under the latest revision. */
    void clear(Mark.How how) {
        Mark mark = marks.removeLast();
        marks.add(
                new Mark(
                        mark.id(),
                        mark.origin(),
                        mark.failure(),
                        "",
                        Optional.of(new Mark.End(how, "" + head(), now, "", List.of()))));
    }

    /** Returns the promoted revision. */
    int minutes(int count) {
        for (int minute = 0; minute < count; minute++) {
            now = now.plusSeconds(60);
            promotion = decide();
        }
        return Integer.parseInt(promotion.base().revision());
    }

    Promotion decide() {
        Optional<String> completed = Optional.of("" + head());
        var observed =
                new Upstream(
                        Upstream.Condition.of(Upstream.Health.CLEAN, ""),
                        completed,
                        true,
                        Map.of(),
                        Map.of(FleetChange.Program.COLLECTOR, version),
                        Set.of(),
                        Duration.ZERO,
                        List.of());
        Optional<String> good = promotion.revision();
        return PromotionRules.advance(
                SoakRules.observe(
                        MarkRules.apply(promotion, "staging", marks, completed),
                        Map.of("staging", observed),
                        good,
                        now),
                good,
                now);
    }

    /** What an operator's promotion of the revision would result in. */
    Promotion promoted(String revision) {
        return PromotionRules.advance(
                PromotionRules.skip(
                        promotion, promotion.indexOf(revision), PromotionChoice.PREVIEW),
                Optional.empty(),
                now);
    }

    Stage stage(int revision) {
        return Stages.of(promotion, "" + revision).orElseThrow();
    }
}
