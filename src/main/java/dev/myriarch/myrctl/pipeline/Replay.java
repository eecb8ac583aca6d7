package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one configuration did with an input.
 *
 * @param exporters each one that a pipeline lists, also without records
 * @param steps of each pipeline in order: the receivers that got lines, the processors, and the
 *     exporters with the connectors among them
 * @param refusals inputs that a pipeline answered with an error
 * @param log the collector's warnings and errors
 * @param notes a sentence for each file that its receiver does not read, or may not read
 */
public record Replay(
        Value config,
        Map<String, RecordSet> exporters,
        List<Step> steps,
        List<Input> inputs,
        List<String> refusals,
        List<String> log,
        List<String> notes) {
    /**
     * A component in one pipeline.
     *
     * @param section {@code receivers}, {@code processors} or {@code exporters}
     * @param notRun why the records do not show what it does
     */
    public record Step(
            String pipeline,
            String section,
            String id,
            RecordSet before,
            RecordSet after,
            Optional<String> notRun) {}

    public RecordSet of(String exporter) {
        return exporters.getOrDefault(exporter, RecordSet.EMPTY);
    }

    List<ReplayRecord> records(Collection<String> ofExporters) {
        return ofExporters.stream().flatMap(each -> of(each).records().stream()).toList();
    }

    /** The receivers that got lines without a path, whose records have a placeholder for it. */
    public List<String> receiversWithoutPath() {
        return inputs.stream()
                .filter(Input.Lines.class::isInstance)
                .map(Input.Lines.class::cast)
                .filter(each -> each.path().isEmpty() && !each.isSyslog())
                .map(Input.Lines::receiver)
                .distinct()
                .toList();
    }

    /** The record's source, with the receiver in place of a placeholder path. */
    String sourceOf(ReplayRecord record) {
        return record.id()
                .map(ReplayRecord.Id::input)
                .filter(receiversWithoutPath()::contains)
                .orElseGet(record::source);
    }

    Stream<Input.Tapped> samples() {
        return inputs.stream().filter(Input.Tapped.class::isInstance).map(Input.Tapped.class::cast);
    }
}
