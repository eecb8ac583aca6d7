package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.base.pipelines.Pipelines.Pipeline;
import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.myrctl.pipeline.FleetTraffic.Bytes;
import dev.myriarch.myrctl.pipeline.FleetTraffic.Reported;
import dev.myriarch.myrctl.pipeline.SampleEffect.Amount;
import dev.myriarch.myrctl.pipeline.SavingEstimate.Exporter;
import dev.myriarch.myrctl.pipeline.SavingEstimate.Rates;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Scales what a change does to samples up to a fleet. Collectors measure exporters and not
 * pipelines, so an exporter's bytes count only if no other pipeline adds to them. Pure; confined to
 * one estimate.
 */
public final class SavingEstimator {
    /** Starts a note that says why the fleet's volume is unknown. */
    public static final String NO_VOLUME = "no volume a day: ";

    private static final int MIN_RECORDS = 100;
    private static final int MAX_RANDOM_ERROR_PERCENT = 5;

    /** From this factor between the mean record sizes of sample and fleet, the user is warned. */
    private static final double MAX_SIZE_FACTOR = 1.25;

    /** Sizes vary this much with how the collector batches. */
    private static final double NOISE = 0.005;

    private final List<SampleEffect> effects;
    private final SampleReplay replay;
    private final OtlpSignal signal;
    private final Pipelines topology;
    private final List<Amount> samples;
    private final Amount sample;
    private final List<Double> weights;
    private final Set<String> notes = new LinkedHashSet<>();

    private SavingEstimator(List<SampleEffect> effects) {
        this.effects = effects;
        this.replay = effects.getFirst().replay();
        this.signal = effects.getFirst().signal();
        this.topology = Pipelines.forReplay(replay.before());
        this.samples =
                effects.stream().map(each -> Amount.of(each.replay().sample().requests())).toList();
        this.sample = samples.stream().reduce(Amount.ZERO, Amount::plus);
        this.weights = weights(hostRates(effects), samples, sample.records());
    }

    /** Of the samples that have one. */
    private static List<Double> hostRates(List<SampleEffect> effects) {
        return effects.stream()
                .flatMap(each -> each.replay().sample().recordsPerSecond().stream())
                .toList();
    }

    /**
     * Taps of a busy and of a quiet host have about as many records, so each sample counts by its
     * host's rate. The weighted records add up to {@code total}.
     */
    private static List<Double> weights(List<Double> rates, List<Amount> samples, long total) {
        if (rates.size() < samples.size()) {
            return Collections.nCopies(samples.size(), 1.0);
        }
        double all = rates.stream().mapToDouble(Double::doubleValue).sum();
        return IntStream.range(0, rates.size())
                .mapToObj(index ->
                        rates.get(index) / all * total / Math.max(1, samples.get(index).records()))
                .toList();
    }

    /**
     * Empty if the change does not concern the pipeline.
     *
     * @param effects of samples from one position of one pipeline; at least one
     */
    public static Optional<SavingEstimate> estimate(
            String fleet, List<SampleEffect> effects, FleetTraffic.Source traffic) {
        return new SavingEstimator(effects).estimate(fleet, traffic);
    }

    /**
     * @param samplesPerSecond how often the fleet receives as much as the sample has, if known
     * @param notes limits of that figure, a sentence each
     */
    public record Scale(Optional<Double> samplesPerSecond, List<String> notes) {}

    /** The factor of an estimate, from the exporter that gets the most before the change. */
    public static Scale scale(SampleEffect effect, FleetTraffic traffic) {
        var estimator = new SavingEstimator(List.of(effect));
        Optional<Double> factor =
                effect.exporters()
                        .map(id ->
                                new Exporter(
                                        id,
                                        effect.amount(effect.before(), id),
                                        effect.amount(effect.after(), id),
                                        Optional.empty()))
                        .filter(each -> each.before().bytes() > 0)
                        .max(Comparator.comparingLong(each -> each.before().bytes()))
                        .flatMap(each -> estimator.samplesPerSecond(each, traffic));
        estimator.noteCoverage();
        return new Scale(factor, List.copyOf(estimator.notes));
    }

    private Optional<Double> samplesPerSecond(Exporter exporter, FleetTraffic traffic) {
        Optional<Rates> rates = withRates(exporter, traffic).rates();
        if (rates.filter(Rates::isUpperLimit).isPresent()) {
            notes.add("the volumes are upper limits");
        }
        return rates.map(each -> each.before() / exporter.before().bytes());
    }

    private Optional<SavingEstimate> estimate(String fleet, FleetTraffic.Source source) {
        effects.forEach(each -> notes.addAll(each.replay().unseenChanges()));
        List<Exporter> changed = changedExporters();
        boolean isPartial = !notes.isEmpty();
        if (changed.isEmpty()
                && !isPartial
                && effects.stream().noneMatch(each -> each.replay().changesProcessors())) {
            return Optional.empty();
        }
        long agents = 0;
        if (!changed.isEmpty()) {
            FleetTraffic traffic = source.of(fleet);
            agents = traffic instanceof Reported reported ? reported.agents() : 0;
            changed = changed.stream().map(each -> withRates(each, traffic)).toList();
        }
        changed.forEach(this::noteRandomError);
        for (SampleEffect each : effects) {
            each.replay().sample().missing().forEach(note -> notes.add(each.test() + ": " + note));
        }
        noteCoverage();
        SavingEstimate.Basis basis =
                new SavingEstimate.Basis(
                        distinct(SampleEffect::test),
                        distinct(each -> each.replay().sample().host()),
                        replay.sample().isProcessed(),
                        sample,
                        agents);
        return Optional.of(
                new SavingEstimate(
                        fleet, pipeline(), basis, changed, isPartial, List.copyOf(notes)));
    }

    private List<Exporter> changedExporters() {
        List<Exporter> changed = new ArrayList<>();
        for (String id :
                effects.stream().flatMap(SampleEffect::exporters).distinct().sorted().toList()) {
            Amount before = weightedSum(each -> each.amount(each.before(), id));
            Amount after = weightedSum(each -> each.amount(each.after(), id));
            if (before.records() != after.records()
                    || Math.abs(before.bytes() - after.bytes()) > NOISE * before.bytes()) {
                changed.add(new Exporter(id, before, after, Optional.empty()));
            }
            if (effects.stream().anyMatch(each -> each.changesDerived(id))) {
                notes.add(
                        "what a connector derives for %s changes too, and is not included"
                                .formatted(id));
            }
        }
        return changed;
    }

    private Exporter withRates(Exporter exporter, FleetTraffic traffic) {
        Optional<Rates> rates =
                switch (traffic) {
                    case FleetTraffic.Unknown(String reason) -> unknown(reason);
                    case Reported reported when reported.agents() == 0 ->
                            unknown(
                                    "no agent of the fleet reports its data flow; a new agent needs a few minutes, and the fleet needs spec.selfTelemetry.enabled and spec.selfTelemetry.bytes");
                    case Reported reported when !reported.hasBytes() ->
                            unknown(
                                    "the fleet reports no bytes; set spec.selfTelemetry.bytes in the fleet");
                    case Reported reported -> rates(exporter, reported);
                };
        return new Exporter(exporter.id(), exporter.before(), exporter.after(), rates);
    }

    /** Pipelines that add data of the same signal to what an exporter gets from this one. */
    static List<String> sharing(Pipelines all, String pipeline, String exporter) {
        Set<String> own = all.downstream(pipeline);
        Pipelines others = all.only(each -> !each.id().equals(pipeline));
        return Pipelines.reach(others.exportingTo(exporter), others::previous).stream()
                .filter(each ->
                        !own.contains(each.id())
                                || !each.receivers().stream().allMatch(all::isConnector))
                .map(Pipeline::id)
                .filter(id -> OtlpSignal.ofPipeline(id).equals(OtlpSignal.ofPipeline(pipeline)))
                .sorted()
                .toList();
    }

    private Optional<Rates> rates(Exporter exporter, Reported traffic) {
        String id = exporter.id();
        if (exporter.before().records() == 0) {
            return fromReceivers(exporter, traffic);
        }
        List<String> sharing = sharing(topology, pipeline(), id);
        if (!sharing.isEmpty()) {
            notes.add(
                    "%s also gets %s, so this pipeline's part is derived from the records that its receivers accept"
                            .formatted(id, String.join(", ", sharing)));
            return fromReceivers(exporter, traffic).map(rates -> capped(rates, id, traffic));
        }
        double items = traffic.items("exporter", id, signal).orElse(0);
        if (items == 0) {
            return unknown("%s sends no %s at the moment".formatted(id, signal.text()));
        }
        Optional<Bytes> measured =
                traffic.bytes(id, signal).filter(each -> each.unmeasuredAgents() == 0);
        if (measured.isPresent()) {
            compareSizes(exporter, measured.get().perSecond() / items);
            return scaled(exporter, measured.get().perSecond() / exporter.before().bytes(), false);
        }
        notes.add(
                "not all agents report the bytes of %s for %s alone, so they are derived from its records and the sample's sizes"
                        .formatted(id, signal.text()));
        return scaled(exporter, items / exporter.before().records(), false)
                .map(rates -> capped(rates, id, traffic));
    }

    /** Each receiver gives all its records to each of its pipelines. */
    private Optional<Rates> fromReceivers(Exporter exporter, Reported traffic) {
        List<String> receivers = topology.get(pipeline()).receivers();
        if (receivers.stream().anyMatch(topology::isConnector)) {
            return unknown("collectors do not report what a connector passes to the pipeline");
        }
        double items =
                receivers.stream()
                        .mapToDouble(id -> traffic.items("receiver", id, signal).orElse(0))
                        .sum();
        return items == 0
                ? unknown("the pipeline receives nothing at the moment")
                : scaled(exporter, items / sample.records(), replay.mayLackRecords());
    }

    /**
     * @param samplesPerSecond how often the fleet sends as much as the sample has
     */
    private static Optional<Rates> scaled(
            Exporter exporter, double samplesPerSecond, boolean isUpperLimit) {
        return Optional.of(
                new Rates(
                        exporter.before().bytes() * samplesPerSecond,
                        exporter.after().bytes() * samplesPerSecond,
                        isUpperLimit));
    }

    /** A pipeline cannot send more than its exporter does. */
    private Rates capped(Rates rates, String exporter, Reported traffic) {
        return traffic.bytes(exporter, signal)
                .or(() -> traffic.bytes(exporter))
                .filter(all -> all.unmeasuredAgents() == 0 && all.perSecond() < rates.before())
                .map(all ->
                        new Rates(
                                all.perSecond(),
                                rates.after() * all.perSecond() / rates.before(),
                                true))
                .orElse(rates);
    }

    private void compareSizes(Exporter exporter, double fleetSize) {
        double sampleSize = (double) exporter.before().bytes() / exporter.before().records();
        if (Math.max(fleetSize, sampleSize) > MAX_SIZE_FACTOR * Math.min(fleetSize, sampleSize)) {
            notes.add(
                    "the sample is not typical: a record for %s has %d bytes on average in the sample and %d in the fleet; sample for longer, or more hosts"
                            .formatted(
                                    exporter.id(), Math.round(sampleSize), Math.round(fleetSize)));
        }
    }

    /**
     * Two standard errors of the dropped share, relative to it. The numbers of dropped and of kept
     * records each vary by their square root.
     */
    private void noteRandomError(Exporter exporter) {
        long kept = exporter.after().records();
        long dropped = exporter.before().records() - kept;
        if (kept == 0 || dropped <= 0) {
            return;
        }
        double keptShare = (double) exporter.after().bytes() / exporter.before().bytes();
        long percent =
                Math.round(
                        200 * keptShare * Math.sqrt(designEffect() * (1.0 / dropped + 1.0 / kept)));
        if (percent > MAX_RANDOM_ERROR_PERCENT) {
            notes.add(
                    "with a sample of this size, the saving for %s can be off by %d%% by chance; tap with a higher --max-records"
                            .formatted(exporter.id(), percent));
        }
    }

    /** The factor by which unequal weights raise the variance. */
    private double designEffect() {
        return IntStream.range(0, samples.size())
                        .mapToDouble(index ->
                                Math.pow(weights.get(index), 2) * samples.get(index).records())
                        .sum()
                / sample.records();
    }

    private void noteCoverage() {
        if (effects.size() > 1 && hostRates(effects).size() < effects.size()) {
            notes.add(
                    "a sample lacks tap.recordsPerSecond, so the records of busy and of quiet hosts count the same");
        }
        if (sample.records() < MIN_RECORDS) {
            notes.add(
                    "the sample has fewer than %d records, so a few of them decide the result"
                            .formatted(MIN_RECORDS));
        }
        List<String> receivers = topology.get(pipeline()).receivers();
        if (receivers.size() > 1) {
            notes.add(
                    "the pipeline has several sources (%s); one that was idle during the tap is not in the sample"
                            .formatted(String.join(", ", receivers)));
        }
    }

    private Optional<Rates> unknown(String reason) {
        notes.add(NO_VOLUME + reason);
        return Optional.empty();
    }

    private String pipeline() {
        return replay.sample().pipeline();
    }

    private Amount weightedSum(Function<SampleEffect, Amount> amount) {
        double records = 0;
        double bytes = 0;
        for (int index = 0; index < effects.size(); index++) {
            Amount part = amount.apply(effects.get(index));
            records += weights.get(index) * part.records();
            bytes += weights.get(index) * part.bytes();
        }
        return new Amount(Math.round(records), Math.round(bytes));
    }

    private List<String> distinct(Function<SampleEffect, String> name) {
        return effects.stream().map(name).distinct().sorted().toList();
    }
}
