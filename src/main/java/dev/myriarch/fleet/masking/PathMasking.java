package dev.myriarch.fleet.masking;

import dev.myriarch.fleet.blueprint.render.MaskSteps.Mask;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.masking.MaskComparison.Difference;
import dev.myriarch.fleet.masking.MaskingChange.Kind;
import dev.myriarch.fleet.masking.MaskingOutline.Processor;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares the masking processors that one signal goes through on two paths. Pure. */
record PathMasking(
        MaskingOutline before,
        MaskingOutline after,
        FlowSignal signal,
        List<String> old,
        List<String> next) {

    /**
     * @param path the later one
     * @param isNew the data did not reach its exporter before
     */
    Stream<MaskingChange> losses(MaskedPath path, boolean isNew) {
        return old.stream()
                .filter(each -> !isKept(before, each, after, next))
                .flatMap(each ->
                        ofOld(each)
                                .filter(one -> !isNew || one.kind() != Kind.GAINED)
                                .map(one -> change(each, one, path, isNew)));
    }

    Stream<MaskingChange> gains(MaskedPath path) {
        return next.stream()
                .filter(each -> !isKept(after, each, before, old))
                .flatMap(each -> ofNew(each).map(one -> change(each, one, path, false)));
    }

    private Stream<Difference> ofOld(String id) {
        boolean isEdited = next.contains(id);
        if (isStep(before, id) && (!isEdited || isStep(after, id))) {
            return steps().ofOld(id);
        }
        return Stream.of(
                isEdited
                        ? ofProcessor(
                                Kind.ALTERED,
                                id,
                                "has other settings",
                                processor(before, id).digest() + processor(after, id).digest())
                        : ofProcessor(Kind.LOST, id, "no longer masks", ""));
    }

    private Stream<Difference> ofNew(String id) {
        boolean isEdited = old.contains(id);
        if (isStep(after, id) && (!isEdited || isStep(before, id))) {
            return steps().ofNew(id);
        }
        return isEdited ? Stream.empty() : Stream.of(ofProcessor(Kind.GAINED, id, "now masks", ""));
    }

    private static Difference ofProcessor(Kind kind, String id, String what, String fact) {
        return new Difference(kind, "the processor %s %s".formatted(id, what), List.of(fact));
    }

    /** Consent to a loss on one path does not cover another path. */
    private MaskingChange change(String id, Difference difference, MaskedPath path, boolean isNew) {
        boolean isElsewhere =
                !(old.contains(id) && next.contains(id))
                        && before.masks(signal).contains(id)
                        && after.masks(signal).contains(id);
        String ends = "from %s to %s".formatted(path.receiver(), path.exporter());
        String text =
                isNew
                        ? MaskingChange.asMissing(difference.text()) + " on the new path " + ends
                        : difference.text() + (isElsewhere ? " on one of the paths" : "");
        return MaskingChange.of(
                difference.kind(),
                signal,
                id,
                text,
                difference.facts().stream().map(each -> isNew || isElsewhere ? each + ends : each));
    }

    private MaskComparison steps() {
        return new MaskComparison(signal, steps(before, old), steps(after, next));
    }

    private static Map<String, Mask> steps(MaskingOutline config, List<String> ids) {
        Map<String, Mask> found = new TreeMap<>();
        ids.forEach(id -> processor(config, id).step().ifPresent(step -> found.put(id, step)));
        return found;
    }

    private static boolean isKept(
            MaskingOutline own, String id, MaskingOutline other, List<String> others) {
        return others.stream()
                .anyMatch(each ->
                        MaskedPath.type(each).equals(MaskedPath.type(id))
                                && processor(other, each)
                                        .digest()
                                        .equals(processor(own, id).digest()));
    }

    private static boolean isStep(MaskingOutline config, String id) {
        return processor(config, id).step().isPresent();
    }

    private static Processor processor(MaskingOutline config, String id) {
        return Objects.requireNonNull(config.processors().get(id));
    }
}
