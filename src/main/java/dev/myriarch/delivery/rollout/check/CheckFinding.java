package dev.myriarch.delivery.rollout.check;

import dev.myriarch.fleet.dataflow.ErrorCause;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One thing that is wrong with a change, or that an operator has to confirm.
 *
 * @param otherFleet everything that the finding says about a fleet other than the rollout's. The
 *     other components go into timelines, notifications and evidence without an access check
 */
public record CheckFinding(
        Subject subject,
        Severity severity,
        String text,
        Extent extent,
        Optional<Measurement> measurement,
        Optional<Acceptance> acceptance,
        Optional<OtherFleet> otherFleet,
        Trait trait) {

    /** What a decision needs to know besides the code of the subject. */
    public enum Trait {
        NONE,
        /** An exporter loses items without an error. */
        SILENT_LOSS,
        /** Its figures are those of an earlier stage's fleet, and only set its limit. */
        IN_ADVANCE
    }

    public static final Comparator<CheckFinding> ORDER =
            Comparator.comparing((CheckFinding each) -> !each.isOpen())
                    .thenComparing(CheckFinding::severity)
                    .thenComparing(each -> each.subject().code())
                    .thenComparing(each -> each.subject().id());

    public enum Severity implements LowerCaseEnum {
        /** The agents count as failed. */
        FAIL,
        /** The rollout waits until an operator accepts the finding, or its cause goes away. */
        PAUSE,
        /** It was found after the rollout had completed. */
        REGRESSION
    }

    /**
     * Where and since when.
     *
     * @param wave the first one with the finding
     * @param hosts the names of some of the agents; text and figures are those of the first
     * @param affected some of the agents; only their reports can end the finding. No reader gets
     *     them, because senders are of another fleet
     */
    public record Extent(
            int wave, Instant since, int agents, List<String> hosts, List<AgentId> affected) {
        private static final int MAX_HOSTS = 5;

        public Extent {
            hosts = hosts.stream().distinct().limit(MAX_HOSTS).toList();
            affected = affected.stream().distinct().limit(MAX_HOSTS).toList();
        }

        /** Of a finding that does not come from the reports of changed agents. */
        public Extent(int wave, Instant since, int agents, List<String> hosts) {
            this(wave, since, agents, hosts, List.of());
        }

        public Extent plus(Extent other) {
            return new Extent(
                    Math.min(wave, other.wave),
                    Collections.min(List.of(since, other.since)),
                    agents + other.agents,
                    Stream.concat(hosts.stream(), other.hosts.stream()).toList(),
                    Stream.concat(affected.stream(), other.affected.stream()).toList());
        }
    }

    /**
     * @param by reference of the principal
     */
    public record Acceptance(String by, Instant at) {}

    /** The text and hosts of a finding for readers who may see this fleet. */
    public record OtherFleet(String name, String text, List<String> hosts) {
        public OtherFleet {
            hosts = hosts.stream().distinct().limit(Extent.MAX_HOSTS).toList();
        }
    }

    /** Of a finding about the rollout's own fleet. */
    public CheckFinding(
            Subject subject,
            Severity severity,
            String text,
            Extent extent,
            Optional<Measurement> measurement,
            Optional<Acceptance> acceptance) {
        this(
                subject,
                severity,
                text,
                extent,
                measurement,
                acceptance,
                Optional.empty(),
                Trait.NONE);
    }

    public CheckFinding with(Trait next) {
        return new CheckFinding(
                subject, severity, text, extent, measurement, acceptance, otherFleet, next);
    }

    /** This finding for a reader who sees these fleets. */
    public CheckFinding shownTo(Predicate<String> seesFleet) {
        if (trait == Trait.IN_ADVANCE) {
            return new CheckFinding(subject, severity, text, extent, Optional.empty(), acceptance)
                    .with(trait);
        }
        return otherFleet
                .filter(other -> seesFleet.test(other.name))
                .map(other ->
                        new CheckFinding(
                                        subject,
                                        severity,
                                        other.text,
                                        new Extent(
                                                extent.wave,
                                                extent.since,
                                                extent.agents,
                                                other.hosts),
                                        measurement,
                                        acceptance)
                                .with(trait))
                .orElse(this);
    }

    /** An open finding without figures. */
    public static CheckFinding of(Subject subject, Severity severity, String text, Extent extent) {
        return new CheckFinding(
                subject, severity, text, extent, Optional.empty(), Optional.empty());
    }

    /**
     * The ID that users see. Scripts know the short one, so it stays unless it would also name a
     * finding about something else.
     *
     * @param all the findings of the rollout, also the accepted ones
     */
    public String idAmong(List<CheckFinding> all) {
        String id = subject.id();
        boolean isAmbiguous =
                !subject.maskingLoss().isEmpty()
                        && all.stream()
                                .map(CheckFinding::subject)
                                .anyMatch(each -> !each.equals(subject) && each.id().equals(id));
        return isAmbiguous ? subject.exactId() : id;
    }

    public boolean isOpen() {
        return acceptance.isEmpty();
    }

    /**
     * Whether an exporter cannot deliver, and no rejection is known. An outage of the destination
     * looks the same, so the finding alone does not show that the change is bad.
     */
    public boolean isRetryableExport() {
        FindingCode code = subject.code();
        return (code == FindingCode.QUEUE_STALLED
                        || code == FindingCode.QUEUE_GROWING
                        || code == FindingCode.EXPORTS_FAIL)
                && !ErrorCause.quotesRejection(text)
                && trait != Trait.SILENT_LOSS;
    }

    /** Whether it keeps the rollout paused. */
    public boolean pauses() {
        return isOpen() && severity == Severity.PAUSE;
    }

    /**
     * Without its series, because a rollout keeps any number of accepted findings. A failure
     * becomes a pause, because a retry forgets the failures.
     */
    public CheckFinding accepted(Acceptance by) {
        return new CheckFinding(
                subject,
                severity == Severity.FAIL ? Severity.PAUSE : severity,
                text,
                extent,
                measurement.map(each -> each.withSeries(List.of())),
                Optional.of(by),
                otherFleet,
                trait);
    }

    /** This finding with the agents of another one about the same subject. */
    public CheckFinding plus(CheckFinding other) {
        return with(extent.plus(other.extent));
    }

    /** This finding as the continuation of an earlier one. */
    public CheckFinding since(Instant earlier) {
        return with(new Extent(extent.wave, earlier, extent.agents, extent.hosts, extent.affected));
    }

    /** This finding with another chart of the same figures. */
    public CheckFinding withSeries(List<Measurement.Point> series) {
        return new CheckFinding(
                subject,
                severity,
                text,
                extent,
                measurement.map(each -> each.withSeries(series)),
                acceptance,
                otherFleet,
                trait);
    }

    private CheckFinding with(Extent next) {
        return new CheckFinding(
                subject, severity, text, next, measurement, acceptance, otherFleet, trait);
    }

    /** Whether an operator who accepted this finding has accepted the other one too. */
    public boolean covers(CheckFinding other) {
        if (isOpen() || other.severity == Severity.FAIL) {
            return false;
        }
        if (subject.equals(Analysis.WHOLE_VOLUME)) {
            return other.subject.code().isVolumeDrop();
        }
        return subject.equals(other.subject)
                && measurement.flatMap(own -> other.measurement.map(own::covers)).orElse(true);
    }
}
