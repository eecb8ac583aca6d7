package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.collector.SettingPath;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides how a saved sample runs through two configurations, and what it cannot show. A sample
 * from after the processors has passed them once, so it enters at the first processor that differs
 * between the two, or from the time of the tap.
 *
 * @param skipped the processors that the test leaves out
 */
public record SampleReplay(Input.Tapped sample, Value before, Value after, Set<String> skipped) {
    /** They pass every record on as it is. */
    private static final Set<String> TRANSPARENT = Set.of("batch", "memorylimiter");

    private static final int DIGEST_LENGTH = 8;

    static boolean isTransparent(String processor) {
        return TRANSPARENT.contains(IsolationRules.type(processor));
    }

    /** What a saved sample records of the processors that it has passed. */
    static Map<String, String> digests(List<String> processors, Value config) {
        Map<String, String> digests = new TreeMap<>();
        processors.stream()
                .filter(id -> !isTransparent(id))
                .forEach(id -> digests.put(id, digest(id, config)));
        return digests;
    }

    private static String digest(String processor, Value config) {
        byte[] settings =
                Json.writeSorted(config.at("processors").at(processor))
                        .getBytes(StandardCharsets.UTF_8);
        return Sha256.hex(settings).substring(0, DIGEST_LENGTH);
    }

    /** The input to run for {@link #before} or {@link #after}. */
    public Input.Tapped input(Value config) {
        return new SampleRouting(sample, before, Map.of()).withSourceMarks(config);
    }

    /** The configuration to run for {@link #before} or {@link #after}. */
    public Value withoutApplied(Value config) {
        List<String> processors = processors(config);
        List<String> applied = applied();
        List<String> path = List.of("service", "pipelines", sample.pipeline(), "processors");
        Value rest =
                Value.ofTexts(processors.stream().filter(id -> !applied.contains(id)).toList());
        return SettingPath.ROOT.rewrite(
                config, (at, value) -> Optional.of(at.steps().equals(path) ? rest : value));
    }

    /** Whether the processors of the pipeline differ, even if the sample does not show it. */
    boolean changesProcessors() {
        return common() < Math.max(effective(before).size(), effective(after).size());
    }

    /** Whether fewer records may have reached the tap than the pipeline received. */
    boolean mayLackRecords() {
        return !sample.passed().isEmpty();
    }

    /** Parts of the change that the sample cannot show, a sentence each. */
    List<String> unseenChanges() {
        List<String> notes = new ArrayList<>();
        List<String> repeated =
                sample.passed().keySet().stream()
                        .filter(id -> !applied().contains(id))
                        .sorted()
                        .toList();
        if (changesProcessors() && !repeated.isEmpty()) {
            notes.add(
                    "the sample has already passed %s, so it lacks what was dropped or rewritten there; a sample from before the processors has it"
                            .formatted(String.join(", ", repeated)));
        }
        changed("receivers")
                .forEach(id ->
                        notes.add(
                                "the change of the receiver %s is not included, because the sample was taken after it"
                                        .formatted(id)));
        List<String> changed = changed("processors");
        Stream.concat(processors(before).stream(), processors(after).stream())
                .distinct()
                .filter(skipped::contains)
                .filter(id ->
                        changed.contains(id)
                                || (changesProcessors() && !sample.passed().containsKey(id)))
                .forEach(id ->
                        notes.add(
                                "the effect of %s is not included, because the test skips it"
                                        .formatted(id)));
        changed.stream()
                .filter(this::needsSourceMark)
                .forEach(id ->
                        notes.add(
                                "the effect of %s is not included, because it is limited to a source and the sample does not name its sources"
                                        .formatted(id)));
        return notes;
    }

    /** Whether the processor is limited to a source, and the sample does not name its sources. */
    public boolean needsSourceMark(String processor) {
        return Stream.of(before, after)
                .filter(side -> new SourceMarking(side).isReadBy(processor))
                .anyMatch(side ->
                        input(side).requests().stream().noneMatch(SourceMarking::appearsIn));
    }

    /** The leading processors whose work is in the sample on both sides. */
    private List<String> applied() {
        return effective(before).stream()
                .limit(common())
                .takeWhile(id -> digest(id, before).equals(sample.passed().get(id)))
                .toList();
    }

    private int common() {
        List<String> old = effective(before);
        List<String> now = effective(after);
        int count = 0;
        while (count < Math.min(old.size(), now.size())
                && old.get(count).equals(now.get(count))
                && isEqual("processors", old.get(count))) {
            count++;
        }
        return count;
    }

    private List<String> changed(String section) {
        List<String> old = members(before, section);
        List<String> now = members(after, section);
        return Stream.concat(old.stream(), now.stream())
                .distinct()
                .filter(id -> old.contains(id) != now.contains(id) || !isEqual(section, id))
                .toList();
    }

    /** The receivers or processors, without what only marks a source. */
    private List<String> members(Value config, String section) {
        var marking = new SourceMarking(config);
        return section.equals("receivers")
                ? marking.receivers(sample.pipeline())
                : processors(config).stream().filter(id -> !marking.isDeletedBy(id)).toList();
    }

    private boolean isEqual(String section, String id) {
        return before.at(section).at(id).equals(after.at(section).at(id));
    }

    private List<String> processors(Value config) {
        return Pipelines.forReplay(config).get(sample.pipeline()).processors();
    }

    private List<String> effective(Value config) {
        return processors(config).stream().filter(id -> !isTransparent(id)).toList();
    }
}
