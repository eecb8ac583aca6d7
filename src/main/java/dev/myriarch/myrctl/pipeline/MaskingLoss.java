package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.redaction.FoundSecret;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds values of the input that were masked or removed before a change, and are exported after it.
 * Pure; confined to one comparison.
 */
final class MaskingLoss {
    /** What processors write in place of a value. */
    private static final Pattern MASK =
            Pattern.compile("(?i)\\*{3,}|x{4,}|redacted|masked|<hidden>");

    /** What a saved sample has in place of a secret. */
    private static final Pattern SAVED_SECRET = Pattern.compile("\\[REDACTED");

    private final Replay before;
    private final Replay after;
    private final SecretRedactor redactor;
    private final MaskedValues maskedValues;
    private final boolean writesMarker;
    private final Map<ReplayRecord.Id, ReplayRecord> exportedBefore = new HashMap<>();
    private final Set<String> inputWords = new HashSet<>();

    MaskingLoss(Replay before, Replay after, SecretRedactor redactor, MaskedValues maskedValues) {
        this.before = before;
        this.after = after;
        this.redactor = redactor;
        this.maskedValues = maskedValues;
        this.writesMarker =
                after.steps().stream()
                        .anyMatch(step ->
                                !step.before().isEmpty()
                                        && count(
                                                        SAVED_SECRET,
                                                        text(
                                                                after.config()
                                                                        .at(step.section())
                                                                        .at(step.id())))
                                                > 0);
        before.records(before.exporters().keySet())
                .forEach(each -> each.id().ifPresent(id -> exportedBefore.putIfAbsent(id, each)));
    }

    /** The findings at one destination. They name fields, and never quote a value. */
    List<ReplayFinding> at(List<String> exporters, List<RecordChange> changes) {
        List<ReplayFinding> findings = new ArrayList<>();
        String name = String.join(", ", exporters);
        List<List<String>> exposed =
                changes.stream().map(this::exposedFields).filter(each -> !each.isEmpty()).toList();
        if (!exposed.isEmpty()) {
            List<String> fields =
                    exposed.stream()
                            .flatMap(List::stream)
                            .distinct()
                            .map(each -> maskedValues.redact(each, redactor))
                            .distinct()
                            .sorted()
                            .toList();
            findings.add(
                    new ReplayFinding(
                            ReplayFinding.Kind.UNMASKED,
                            name,
                            exposed.size(),
                            "a value is no longer masked in %s: %s"
                                    .formatted(
                                            Plural.of(exposed.size(), "record"),
                                            ReplayFindings.firstOf(fields))));
        }
        List<String> removed =
                after.samples().flatMap(this::removedMasking).distinct().sorted().toList();
        long masked =
                removed.isEmpty()
                        ? 0
                        : after.records(exporters).stream()
                                .filter(each -> count(MASK, text(each.fields())) > 0)
                                .count();
        if (masked > 0) {
            findings.add(
                    new ReplayFinding(
                            ReplayFinding.Kind.UNMASKED,
                            name,
                            (int) masked,
                            "the sample has masked values in %s, and no longer passes %s, which masks values"
                                    .formatted(
                                            Plural.of(masked, "record"),
                                            String.join(", ", removed))));
        }
        return findings;
    }

    /**
     * A sample from after the processors stays masked, so only the configuration shows the loss.
     */
    private Stream<String> removedMasking(Input.Tapped sample) {
        Pipelines topology = Pipelines.forReplay(after.config());
        Set<String> path = topology.downstream(sample.pipeline());
        return Pipelines.forReplay(before.config()).get(sample.pipeline()).processors().stream()
                .filter(sample.passed()::containsKey)
                .filter(id ->
                        IsolationRules.type(id).equals("redaction")
                                || count(MASK, text(settings(before, id))) > 0)
                .filter(id ->
                        after.steps().stream()
                                .filter(step -> step.section().equals("processors"))
                                .filter(step ->
                                        path.contains(step.pipeline())
                                                || (!step.before().isEmpty()
                                                        && !topology.ids()
                                                                .contains(sample.pipeline())))
                                .noneMatch(step ->
                                        step.id().equals(id)
                                                || settings(after, step.id())
                                                        .equals(settings(before, id))));
    }

    private static Value settings(Replay side, String processor) {
        return side.config().at("processors").at(processor);
    }

    /** A copy on a new path is compared with what the old paths made of the record. */
    private List<String> exposedFields(RecordChange change) {
        Optional<ReplayRecord> earlier =
                change.before()
                        .or(() ->
                                change.after().flatMap(ReplayRecord::id).map(exportedBefore::get));
        List<RecordChange.Field> fields = new RecordChange(earlier, change.after()).fields();
        if (fields.isEmpty()) {
            return List.of();
        }
        String old = text(earlier.orElseThrow().fields());
        BooleanSupplier lostMask =
                () -> count(MASK, text(change.after().orElseThrow().fields())) < count(MASK, old);
        return fields.stream()
                .filter(field -> isExposed(field, old, lostMask))
                .map(RecordChange.Field::name)
                .toList();
    }

    private boolean isExposed(
            RecordChange.Field field, String oldRecord, BooleanSupplier lostMask) {
        String now = field.after().map(MaskingLoss::text).orElse("");
        String old = field.before().map(MaskingLoss::text).orElse(oldRecord);
        if (!writesMarker
                && now.contains("[")
                && count(SAVED_SECRET, now) > count(SAVED_SECRET, old)) {
            return true;
        }
        if (!revealsInput(now, oldRecord)) {
            return false;
        }
        if (lostMask.getAsBoolean() && count(MASK, now) < count(MASK, old)) {
            return true;
        }
        List<FoundSecret> secrets = new ArrayList<>();
        Value _ = redactor.reportingTo(secrets::add).redactData(field.name(), Value.of(now));
        return secrets.stream().anyMatch(each -> revealsInput(each.text(), oldRecord));
    }

    /** Whether it has a word of the input that the record lacked. A hash or a new mask has none. */
    private boolean revealsInput(String text, String oldRecord) {
        if (oldRecord.contains(text)) {
            return false;
        }
        return RecordPairing.words(text)
                .anyMatch(word ->
                        !hasWord(oldRecord, word)
                                && count(MASK, word) == 0
                                && inputWords().contains(word));
    }

    private static boolean hasWord(String text, String word) {
        return text.contains(word) && RecordPairing.words(text).anyMatch(word::equals);
    }

    private Set<String> inputWords() {
        if (inputWords.isEmpty()) {
            for (Input input : after.inputs()) {
                String all =
                        input instanceof Input.Lines lines
                                ? lines.text()
                                : text(new Value.Sequence(input.requests()));
                RecordPairing.words(all).forEach(inputWords::add);
            }
        }
        return inputWords;
    }

    private static long count(Pattern pattern, String text) {
        return pattern.matcher(text).results().count();
    }

    /** All scalars, a line each. */
    private static String text(Value value) {
        return value instanceof Value.Mapping || value instanceof Value.Sequence
                ? Stream.concat(
                                value.entriesOrEmpty().values().stream(),
                                value.elementsOrEmpty().stream())
                        .map(MaskingLoss::text)
                        .collect(Collectors.joining("\n"))
                : RecordPatterns.text(value);
    }
}
