package dev.myriarch.myrctl.pipeline;

import dev.myriarch.delivery.catalogue.SensitiveValues;
import dev.myriarch.delivery.rollout.expectation.ChangeDraft;
import dev.myriarch.delivery.rollout.expectation.DiffFactors;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.ChangeObject.Drop;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts by source and by service what a change drops from samples. Each counts at the destination
 * where it loses most. Immutable.
 */
public final class SampleDrops {
    public static final SampleDrops NONE = new SampleDrops(Map.of());

    private static final int MAX_NAME_LENGTH = 300;
    private static final int MAX_PARTIAL_SHOWN = 20;

    private final Map<Group, Count> counts;

    /**
     * Two names stay apart even if they are shown alike, after their sensitive parts are hidden.
     */
    private record Group(FlowSignal signal, boolean isService, String name) {}

    /**
     * @param services of the counted records; an empty name stands for records without one
     */
    private record Count(String shownName, long dropped, long of, Set<String> services) {
        Count plus(Count other) {
            Set<String> all = services;
            // Two names are enough to tell that a source has several services.
            if (services.size() == 1) {
                all = new HashSet<>(services);
                all.addAll(other.services);
            }
            return new Count(shownName, dropped + other.dropped, of + other.of, all);
        }

        Count worse(Count other) {
            return other.dropped * of > dropped * other.of ? other : this;
        }
    }

    private SampleDrops(Map<Group, Count> counts) {
        this.counts = counts;
    }

    public static SampleDrops of(Replay before, Replay after, SecretRedactor redactor) {
        Map<Group, Count> counts = new HashMap<>();
        List<String> added =
                after.exporters().keySet().stream()
                        .filter(id -> !before.exporters().containsKey(id))
                        .toList();
        for (List<String> destination : ReplayFindings.destinations(before, after)) {
            // A removed destination has a declaration of its own, unless a new one replaces it.
            List<String> successors =
                    destination.stream().anyMatch(after.exporters()::containsKey)
                            ? destination
                            : added;
            if (!successors.isEmpty()) {
                count(
                                before,
                                after,
                                RecordPairing.of(
                                        before.records(destination), after.records(successors)))
                        .forEach((group, count) -> counts.merge(group, count, Count::worse));
            }
        }
        MaskedValues masked = MaskedValues.of(before, after);
        counts.replaceAll((group, count) ->
                new Count(
                        printable(SensitiveValues.hide(masked.redact(group.name, redactor))),
                        count.dropped,
                        count.of,
                        count.services));
        return new SampleDrops(counts);
    }

    private static Map<Group, Count> count(
            Replay before, Replay after, List<RecordChange> changes) {
        Set<ReplayRecord.Id> ignored = sampledOut(after);
        ignored.addAll(ReplayFindings.joinedLines(before, after, changes));
        Map<String, Boolean> unread = new HashMap<>();
        Map<Group, Count> counts = new HashMap<>();
        for (RecordChange change : changes) {
            change.before()
                    .filter(each ->
                            change.after().isPresent()
                                    || each.id().filter(ignored::contains).isEmpty())
                    .ifPresent(record -> {
                        boolean isDropped =
                                change.after().isEmpty()
                                        || unread.computeIfAbsent(
                                                RecordPatterns.text(
                                                        record.fields()
                                                                .at("attributes")
                                                                .at("log.file.path")),
                                                path ->
                                                        !path.isEmpty()
                                                                && mayRead(before, path)
                                                                && !mayRead(after, path));
                        groups(before, record)
                                .forEach(each ->
                                        counts.merge(
                                                each,
                                                new Count(
                                                        "",
                                                        isDropped ? 1 : 0,
                                                        1,
                                                        Set.of(record.service())),
                                                Count::plus));
                    });
        }
        return counts;
    }

    /**
     * The records that a sampler dropped by chance, which must not count as a source's total loss.
     */
    private static Set<ReplayRecord.Id> sampledOut(Replay replay) {
        return replay.steps().stream()
                .filter(each ->
                        each.section().equals("processors")
                                && DiffFactors.isSampler(
                                        each.id(), replay.config().at("processors").at(each.id())))
                // The probabilistic sampler can drop every log record that has no trace ID.
                .filter(each ->
                        IsolationRules.type(each.id()).equals("filter")
                                || !each.pipeline().startsWith("logs"))
                .flatMap(each ->
                        RecordPairing.of(each.before().records(), each.after().records()).stream())
                .filter(each -> each.after().isEmpty())
                .flatMap(each -> each.before().stream())
                .flatMap(each -> each.id().stream())
                .collect(Collectors.toCollection(HashSet::new));
    }

    /**
     * Whether a file receiver may read this path. The replay does not show that, because a tapped
     * record bypasses the receiver's include and exclude settings.
     */
    private static boolean mayRead(Replay replay, String path) {
        return Pipelines.forReplay(replay.config()).used("receivers").stream()
                .filter(id -> IsolationRules.type(id).equals("filelog"))
                .anyMatch(id ->
                        !(FileSelection.of(replay.config().at("receivers").at(id), path, Map.of())
                                instanceof FileSelection.NotRead));
    }

    /**
     * A data point's source is its scraper or library, because dropping a whole metric is ordinary.
     */
    private static Stream<Group> groups(Replay replay, ReplayRecord record) {
        FlowSignal signal =
                FlowSignal.parse(RecordPatterns.text(record.fields().at("signal"))).orElseThrow();
        String source =
                signal == FlowSignal.METRICS
                        ? RecordPatterns.text(record.fields().at("scope"))
                                .replaceFirst("^github\\.com/open-telemetry/.*/", "")
                        : replay.sourceOf(record).replaceFirst("^the pipeline ", "pipeline ");
        return Stream.of(
                        new Group(signal, false, source.isEmpty() ? signal.text() : source),
                        new Group(signal, true, record.service()))
                .filter(each -> !each.name.isEmpty());
    }

    private static String printable(String name) {
        return Ellipsis.prefix(name, MAX_NAME_LENGTH).replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
    }

    public SampleDrops plus(SampleDrops other) {
        Map<Group, Count> sum = new HashMap<>(counts);
        other.counts.forEach((group, count) -> sum.merge(group, count, Count::plus));
        return new SampleDrops(sum);
    }

    /**
     * The largest share first. The names have no masked or sensitive values, so they can go into
     * Git.
     */
    public List<Drop> list() {
        return counts.entrySet().stream()
                .filter(each -> each.getValue().dropped > 0)
                .filter(each -> !repeatsService(each.getKey(), each.getValue()))
                .map(each -> drop(each.getKey(), each.getValue()))
                .sorted(
                        Comparator.comparingDouble(
                                        (Drop each) -> (double) each.of() / each.dropped())
                                .thenComparing(SampleDrops::text))
                .toList();
    }

    /** Whether the row of a source's only service already tells what the source loses. */
    private boolean repeatsService(Group source, Count count) {
        if (source.isService || count.services.size() != 1) {
            return false;
        }
        Count service =
                counts.get(new Group(source.signal, true, count.services.iterator().next()));
        return service != null
                && (service.dropped == service.of
                        || (service.dropped == count.dropped && service.of == count.of));
    }

    private static Drop drop(Group group, Count count) {
        Optional<String> name = Optional.of(count.shownName);
        return new Drop(
                Optional.of(group.signal),
                group.isService ? Optional.empty() : name,
                group.isService ? name : Optional.empty(),
                count.dropped,
                count.of);
    }

    /** Of a {@link #list}: every total loss, and the largest of the others. */
    public static List<Drop> shown(List<Drop> drops) {
        return drops.stream()
                .limit(MAX_PARTIAL_SHOWN + drops.stream().filter(Drop::losesEverything).count())
                .toList();
    }

    public static String text(Drop drop) {
        return "%s %s loses %s%d of %d sampled %s"
                .formatted(
                        ChangeDraft.kindOf(drop),
                        ChangeDraft.nameOf(drop),
                        drop.losesEverything() ? "everything: " : "",
                        drop.dropped(),
                        drop.of(),
                        drop.signal().map(FlowSignal::text).orElse("items"));
    }

    /** The total losses that the author has not named. */
    public static List<Drop> unconfirmed(List<Drop> drops, Set<String> named) {
        return drops.stream()
                .filter(each -> each.losesEverything() && !named.contains(ChangeDraft.nameOf(each)))
                .toList();
    }
}
