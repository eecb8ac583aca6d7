package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.output.ByteRates;
import dev.myriarch.myrctl.pipeline.PipelineCase;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import dev.myriarch.myrctl.pipeline.RecordSet;
import dev.myriarch.myrctl.pipeline.Replay;
import dev.myriarch.myrctl.pipeline.SavingEstimator;
import dev.myriarch.myrctl.view.Shares;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Scales the bytes of a sample to a day.
 *
 * @param perSecond how often as much data arrives as the sample has; empty if that is not known
 * @param scope follows a volume that is not the whole fleet's
 * @param notes the basis of the estimate and its limits
 */
public record SampleRate(Optional<Double> perSecond, String scope, List<String> notes) {
    /**
     * The user's figure wins over the fleet's rates, and those over the tapped host's.
     *
     * @param ofFleet as {@code diff --data} scales a tapped sample
     */
    static SampleRate of(
            PipelineCase test,
            Optional<Double> recordsPerSecond,
            Optional<SavingEstimator.Scale> ofFleet) {
        long records = PreviewSample.records(test);
        if (recordsPerSecond.isPresent()) {
            return new SampleRate(
                    recordsPerSecond.map(each -> each / records),
                    "",
                    List.of("volumes are uncompressed, at the rate of --records-per-second"));
        }
        List<String> notes =
                new ArrayList<>(ofFleet.map(SavingEstimator.Scale::notes).orElse(List.of()));
        Optional<Double> measured = ofFleet.flatMap(SavingEstimator.Scale::samplesPerSecond);
        if (measured.isPresent()) {
            notes.addFirst(
                    "volumes are uncompressed, at the fleet's rates when the records were loaded");
            return new SampleRate(measured, "", notes);
        }
        Optional<Input.Tapped> tap =
                PreviewSample.tap(test).filter(each -> each.recordsPerSecond().isPresent());
        if (tap.isPresent()) {
            notes.replaceAll(
                    each -> each.replace(SavingEstimator.NO_VOLUME, "no volume of the fleet: "));
            notes.addFirst(
                    "volumes are uncompressed, and only those of %s during the tap"
                            .formatted(tap.get().host()));
            return new SampleRate(
                    tap.get().recordsPerSecond().map(each -> each / records),
                    " on " + tap.get().host(),
                    notes);
        }
        notes.add(
                "for GB a day, take the records from a tap, or start myrctl edit with --records-per-second");
        return new SampleRate(Optional.empty(), "", notes);
    }

    /** Only of the whole fleet, because a bare number names no host. */
    Optional<Double> gigabytesPerDay(long bytes) {
        return perSecond
                .filter(_ -> scope.isEmpty())
                .map(each -> each * bytes * ByteRates.SECONDS_PER_DAY / 1e9);
    }

    /** By exporter, such as "200 → 50 records, 12.4 GB → 7.1 GB a day (−43%)". */
    Map<String, String> volume(Replay before, Replay after) {
        Map<String, String> volume = new TreeMap<>();
        for (Replay side : List.of(before, after)) {
            for (String id : side.exporters().keySet()) {
                if (!side.of(id).isEmpty()) {
                    RecordSet old = before.of(id);
                    RecordSet now = after.of(id);
                    volume.put(
                            id,
                            "%d → %s, %s"
                                    .formatted(
                                            old.records().size(),
                                            Plural.of(now.records().size(), "record"),
                                            change(old.bytes(), now.bytes())));
                }
            }
        }
        return volume;
    }

    private String change(long before, long after) {
        String unit = perSecond.isPresent() ? " a day" + scope : " of the sample";
        if (size(before).equals(size(after))) {
            return size(after) + unit;
        }
        String share =
                before == 0
                        ? ""
                        : " (%s%s)"
                                .formatted(
                                        after < before ? "−" : "+",
                                        Shares.percent(Math.abs(after - before), before));
        return size(before) + " → " + size(after) + unit + share;
    }

    private String size(long bytes) {
        return perSecond
                .map(each -> ByteRates.perDay(each * bytes))
                .orElseGet(() -> ByteRates.size((double) bytes));
    }
}
