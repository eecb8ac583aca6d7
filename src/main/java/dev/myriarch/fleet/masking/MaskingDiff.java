package dev.myriarch.fleet.masking;

import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.masking.MaskingChange.Kind;
import dev.myriarch.lib.base.Sha256;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The masking that a change loses, alters or gains. Each path from a receiver to an exporter is
 * compared with the one that it continues. A path to a further exporter is compared with every
 * earlier path of its receiver. Immutable.
 *
 * @param changes losses first; those with equal texts are one
 */
public record MaskingDiff(List<MaskingChange> changes) {
    public static final MaskingDiff NONE = new MaskingDiff(List.of());

    public MaskingDiff {
        Map<MaskingChange, List<MaskingChange>> equal =
                changes.stream()
                        .collect(
                                Collectors.groupingBy(
                                        each -> each, TreeMap::new, Collectors.toList()));
        changes = equal.values().stream().map(MaskingChange::merged).toList();
    }

    /** What happens on any of several hosts. */
    public static MaskingDiff merged(Collection<MaskingDiff> diffs) {
        return new MaskingDiff(diffs.stream().flatMap(each -> each.changes.stream()).toList());
    }

    public static MaskingDiff of(RenderResult.Rendered before, RenderResult.Rendered after) {
        if (before.hash().equals(after.hash())) {
            return NONE;
        }
        var reader = new OutlineReader();
        return of(reader.read(before), reader.read(after));
    }

    /** A first configuration has nothing to differ from. */
    public static MaskingDiff of(MaskingOutline before, MaskingOutline after) {
        if (before.pipelines().isEmpty()
                || before.equals(after)
                || (before.processors().isEmpty() && after.processors().isEmpty())) {
            return NONE;
        }
        Optional<List<MaskedPath>> old = MaskedPath.all(before);
        Optional<List<MaskedPath>> next = MaskedPath.all(after);
        if (old.isEmpty() || next.isEmpty()) {
            return uncompared(before, after);
        }
        var paths = new Paths(before, after, old.get());
        return new MaskingDiff(next.get().stream().flatMap(paths::changes).toList());
    }

    /** Any masking of either configuration may differ. */
    private static MaskingDiff uncompared(MaskingOutline before, MaskingOutline after) {
        String fact = Sha256.hex(after.pipelines().toString() + new TreeMap<>(after.processors()));
        List<MaskingChange> changes = new ArrayList<>();
        for (FlowSignal signal : FlowSignal.values()) {
            for (String id : after.masks(signal)) {
                if (!before.masks(signal).contains(id)) {
                    String text = "the processor %s now masks".formatted(id);
                    changes.add(MaskingChange.of(Kind.GAINED, signal, id, text, Stream.empty()));
                }
            }
            for (String id : before.masks(signal)) {
                String text =
                        "the paths around the processor %s are too many to compare".formatted(id);
                changes.add(MaskingChange.of(Kind.ALTERED, signal, id, text, Stream.of(fact)));
            }
        }
        return new MaskingDiff(changes);
    }

    /** What is lost or altered, and so needs a person's consent. */
    public List<MaskingChange> losses() {
        return changes.stream().filter(each -> each.kind() != Kind.GAINED).toList();
    }

    public boolean loses() {
        return !losses().isEmpty();
    }

    /** The {@link MaskingChange#ids} of all losses. */
    public Set<String> lossIds() {
        return losses().stream().flatMap(each -> each.ids().stream()).collect(Collectors.toSet());
    }

    public boolean gainsOrAlters() {
        return changes.stream().anyMatch(each -> each.kind() != Kind.LOST);
    }

    /**
     * @param old the paths of {@code before}
     */
    private record Paths(MaskingOutline before, MaskingOutline after, List<MaskedPath> old) {
        Stream<MaskingChange> changes(MaskedPath path) {
            List<MaskedPath> ofSource =
                    old.stream().filter(each -> hasSameSource(each, path)).toList();
            Predicate<MaskedPath> isAlike = each -> each.signals().equals(path.signals());
            Optional<List<MaskingChange>> continued =
                    best(
                                    ofSource,
                                    isAlike.and(each -> each.exporter().equals(path.exporter())),
                                    path)
                            .or(() ->
                                    best(
                                            ofSource,
                                            isAlike.and(
                                                    each -> !after.hasExporter(each.exporter())),
                                            path));
            if (continued.isPresent()) {
                return continued.get().stream();
            }
            return Stream.concat(
                    best(old, path::hasPipelinesOf, path)
                            .map(List::stream)
                            .orElseGet(() -> firstGains(path)),
                    ofSource.stream()
                            .filter(each -> !each.hasPipelinesOf(path))
                            .flatMap(each -> compare(each, path))
                            .flatMap(each -> each.losses(path, true)));
        }

        /** A new receiver continues a removed one of its type. */
        private boolean hasSameSource(MaskedPath earlier, MaskedPath path) {
            return earlier.signals().getFirst() == path.signals().getFirst()
                    && (earlier.receiver().equals(path.receiver())
                            || (earlier.receiverType().equals(path.receiverType())
                                    && !after.hasReceiver(earlier.receiver())
                                    && !before.hasReceiver(path.receiver())));
        }

        /** The changes since the path with the same pipelines, or else the most similar one. */
        private Optional<List<MaskingChange>> best(
                List<MaskedPath> among, Predicate<MaskedPath> mayContinue, MaskedPath path) {
            List<MaskedPath> candidates = among.stream().filter(mayContinue).toList();
            return candidates.stream()
                    .filter(path::hasPipelinesOf)
                    .findFirst()
                    .map(Stream::of)
                    .orElseGet(candidates::stream)
                    .map(earlier ->
                            compare(earlier, path)
                                    .flatMap(each ->
                                            Stream.concat(
                                                    each.losses(path, false), each.gains(path)))
                                    .toList())
                    .min(Comparator.comparingInt(each -> new MaskingDiff(each).losses().size()));
        }

        /** On new pipelines, only what no pipeline of the signal had is a gain. */
        private Stream<MaskingChange> firstGains(MaskedPath path) {
            return path.signals().stream()
                    .map(signal ->
                            new PathMasking(
                                    before,
                                    after,
                                    signal,
                                    before.masks(signal),
                                    path.masks(signal)))
                    .flatMap(each -> Stream.concat(each.losses(path, false), each.gains(path)))
                    .filter(each -> each.kind() == Kind.GAINED);
        }

        private Stream<PathMasking> compare(MaskedPath earlier, MaskedPath path) {
            return path.signals().stream()
                    .map(signal ->
                            new PathMasking(
                                    before,
                                    after,
                                    signal,
                                    earlier.masks(signal),
                                    path.masks(signal)));
        }
    }
}
