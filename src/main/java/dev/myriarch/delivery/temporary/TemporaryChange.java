package dev.myriarch.delivery.temporary;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * A tap or a debug log, with its transitions. The collection ends on time; the removal from the
 * host restarts the collector, so it can come later. Immutable.
 *
 * @param base the desired configuration that it extends
 */
public record TemporaryChange(
        UUID id,
        AgentId agent,
        String fleet,
        ConfigHash base,
        Requester requester,
        Terms terms,
        Progress progress,
        OnHost host) {
    /** Log records, spans or data points. */
    public static final int MAX_RECORDS = 10_000;

    /** Of the records as they are stored. */
    public static final int MAX_BYTES = 16 << 20;

    /** How long the requester can still read the records after the collection has finished. */
    static final Duration READ_TIME = Duration.ofMinutes(1);

    /** A supervisor that restarts while it applies a configuration reports no result. */
    private static final Duration APPLY_TIME = Duration.ofMinutes(2);

    /**
     * @param actor as in the audit log
     */
    public record Requester(String actor, String name) {}

    /**
     * @param oneIn the host sends each record with the probability 1 / oneIn
     */
    public record Terms(
            Probe probe, int maxRecords, int oneIn, Instant createdAt, Instant endsAt) {}

    public enum State implements LowerCaseEnum {
        STARTING,
        ACTIVE,
        /** No more records are accepted. */
        FINISHED,
        /** The records are deleted. */
        ENDED
    }

    public enum Outcome implements LowerCaseEnum {
        TIME,
        LIMIT,
        STOPPED,
        FAILED,
        SUPERSEDED,
        NOT_ALLOWED
    }

    public record Finish(Outcome outcome, String message, Instant at) {}

    public record Progress(
            State state, Optional<Finish> finish, int records, long bytes, MissingCount count) {
        static Progress initial(boolean isCounted) {
            return new Progress(
                    State.STARTING,
                    Optional.empty(),
                    0,
                    0,
                    isCounted ? MissingCount.PENDING : MissingCount.UNAVAILABLE);
        }
    }

    /**
     * @param isPresent the agent has reported the temporary configuration, and applied no other
     *     since
     * @param isForced a user lets the removal discard a backlog
     * @param waitsFor what delays the removal; an empty text if nothing does
     * @param removalStartedAt from then on the agent is offered the base
     * @param removedAt when the agent began to apply another configuration; empty again if that
     *     fails
     */
    public record OnHost(
            boolean isPresent,
            boolean isForced,
            String waitsFor,
            Optional<Instant> removalStartedAt,
            Optional<Instant> removedAt) {
        static final OnHost NONE = new OnHost(false, false, "", Optional.empty(), Optional.empty());
    }

    /** What an agent with this change is offered. */
    public enum Offer {
        TEMPORARY,
        BASE,
        NOTHING,
        /** What it would get without the change. */
        ORDINARY
    }

    public boolean isCollecting() {
        return progress.finish().isEmpty();
    }

    /** An agent has one such change at most. */
    public boolean occupiesAgent() {
        return isCollecting() || host.isPresent();
    }

    boolean awaitsRemoval() {
        return !isCollecting()
                && host.isPresent()
                && host.removalStartedAt().isEmpty()
                && host.removedAt().isEmpty();
    }

    /** Whether the next record is stored. */
    boolean accepts(Instant now) {
        return isCollecting() && now.isBefore(terms.endsAt());
    }

    /**
     * @param desired empty also if the agent is not offered it because it has failed
     */
    public Offer offer(Optional<ConfigHash> desired, Instant now) {
        if (!occupiesAgent() || desired.filter(hash -> !hash.equals(base)).isPresent()) {
            return Offer.ORDINARY;
        }
        if (isCollecting()) {
            return host.isPresent() || !accepts(now) ? Offer.NOTHING : Offer.TEMPORARY;
        }
        if (host.removedAt().isPresent()) {
            return now.isBefore(host.removedAt().get().plus(APPLY_TIME))
                    ? Offer.ORDINARY
                    : Offer.BASE;
        }
        return host.removalStartedAt().isPresent() ? Offer.BASE : Offer.NOTHING;
    }

    /** The agent has reported a status of the temporary configuration. */
    TemporaryChange reported(RemoteConfigStatus status, String error, Instant now) {
        TemporaryChange present = running();
        return switch (status) {
            case APPLIED -> present.collected(0, 0, now);
            // The collector may be down, so nothing delays the removal.
            case FAILED ->
                    present.finished(
                                    Outcome.FAILED,
                                    "the collector did not start with the temporary configuration"
                                            + (error.isEmpty() ? "" : ": " + error),
                                    now)
                            .removing(now);
            case APPLYING, UNSET -> present;
        };
    }

    /**
     * The agent has reported a status of another configuration. Until one is applied, a supervisor
     * keeps the temporary one or rolls back to it, and reports a rollback only later. Nothing
     * delays the removal after a failure: it replaces a restart that was allowed, and a rollback
     * would wait for it.
     */
    TemporaryChange reportedAnother(RemoteConfigStatus status, Instant now) {
        if (!host.isPresent()) {
            return this;
        }
        return switch (status) {
            case UNSET -> this;
            case FAILED -> superseded(now).running().removing(now);
            case APPLYING, APPLIED ->
                    superseded(now)
                            .with(
                                    new OnHost(
                                            status == RemoteConfigStatus.APPLYING,
                                            host.isForced(),
                                            "",
                                            host.removalStartedAt(),
                                            host.removedAt().or(() -> Optional.of(now))));
        };
    }

    /** The host runs it, for the first time or again. */
    private TemporaryChange running() {
        return host.isPresent() && host.removedAt().isEmpty()
                ? this
                : with(new OnHost(true, host.isForced(), "", Optional.empty(), Optional.empty()));
    }

    TemporaryChange superseded(Instant now) {
        return finished(Outcome.SUPERSEDED, "the agent got another configuration", now);
    }

    TemporaryChange collected(int records, long bytes, Instant now) {
        if (!isCollecting()) {
            return this;
        }
        TemporaryChange next =
                with(
                        new Progress(
                                State.ACTIVE,
                                Optional.empty(),
                                progress.records() + records,
                                progress.bytes() + bytes,
                                progress.count()));
        return next.progress.records() >= terms.maxRecords()
                ? next.finished(
                        Outcome.LIMIT,
                        "the limit of %d records was reached".formatted(terms.maxRecords()),
                        now)
                : next;
    }

    TemporaryChange counted(MissingCount.Report report, Instant now) {
        return with(progress.count().after(report, progress.records(), sinceFinish(now)));
    }

    private Optional<Duration> sinceFinish(Instant now) {
        return progress.finish().map(end -> Duration.between(end.at(), now));
    }

    /** What the passing of time changes. */
    TemporaryChange at(Instant now) {
        if (isCollecting() && !accepts(now)) {
            // A supervisor reports APPLIED only after its config_apply_timeout.
            return progress.state() == State.STARTING && !host.isPresent()
                    ? finished(
                            Outcome.FAILED,
                            "the time was over before the agent had started the temporary configuration",
                            now)
                    : finished(Outcome.TIME, "the time expired", now);
        }
        Duration finished = sinceFinish(now).orElse(Duration.ZERO);
        TemporaryChange next =
                finished.compareTo(MissingCount.TIMEOUT) < 0
                        ? this
                        : with(progress.count().abandoned());
        return finished.compareTo(READ_TIME) < 0 ? next : next.ended();
    }

    /** The first outcome stays. */
    TemporaryChange finished(Outcome outcome, String message, Instant now) {
        return isCollecting()
                ? with(
                        new Progress(
                                State.FINISHED,
                                Optional.of(new Finish(outcome, message, now)),
                                progress.records(),
                                progress.bytes(),
                                outcome == Outcome.FAILED
                                        ? progress.count().abandoned()
                                        : progress.count()))
                : this;
    }

    /** Finishes it without time to read the records. */
    TemporaryChange endedBy(Outcome outcome, String message, Instant now) {
        return finished(outcome, message, now).ended();
    }

    private TemporaryChange ended() {
        return with(
                new Progress(
                        State.ENDED,
                        progress.finish(),
                        progress.records(),
                        progress.bytes(),
                        progress.count()));
    }

    TemporaryChange forced() {
        return with(
                new OnHost(
                        host.isPresent(),
                        true,
                        host.waitsFor(),
                        host.removalStartedAt(),
                        host.removedAt()));
    }

    TemporaryChange waitingFor(String reason) {
        return awaitsRemoval()
                ? with(
                        new OnHost(
                                true, host.isForced(), reason, Optional.empty(), Optional.empty()))
                : this;
    }

    TemporaryChange removing(Instant now) {
        return awaitsRemoval()
                ? with(new OnHost(true, host.isForced(), "", Optional.of(now), Optional.empty()))
                : this;
    }

    private TemporaryChange with(MissingCount next) {
        return with(
                new Progress(
                        progress.state(),
                        progress.finish(),
                        progress.records(),
                        progress.bytes(),
                        next));
    }

    private TemporaryChange with(Progress next) {
        return new TemporaryChange(id, agent, fleet, base, requester, terms, next, host);
    }

    private TemporaryChange with(OnHost next) {
        return new TemporaryChange(id, agent, fleet, base, requester, terms, progress, next);
    }
}
