package dev.myriarch.delivery.rollout.backlog;

import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.dataflow.FlowSample;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An exporter that a change adds or edits, and that does not deliver on a host that has the change.
 * Further hosts wait: if the edit is wrong, each of them drops its queue as soon as the destination
 * rejects the data. For the same reason, no host gets a new URL path while its own queue is behind.
 *
 * @param since when its queue fell behind, or else when the host was offered the change
 * @param until when an exporter without data counts as idle, or the report of an unchanged host
 *     expires; empty while only a report ends the wait
 */
public record ExporterWait(
        String exporter, String host, State state, Instant since, Optional<Instant> until) {
    public enum State {
        FAILING,
        BEHIND,
        /** No report shows yet whether it delivers. */
        UNKNOWN,
        /** The host does not have the edit yet; see {@link ExporterWait#beforeNewPath}. */
        BEHIND_BEFORE_EDIT
    }

    /**
     * The wait of a host that is to get another URL path on the same server. That is no switch to a
     * standby, and if the present path has delivered, it is no fix either.
     *
     * @param exporters see {@link QueueChange#editedUrlPaths}
     * @param history of the host, oldest first
     */
    public static Optional<ExporterWait> beforeNewPath(
            String host, Set<String> exporters, List<FlowSample> history) {
        List<FlowSample> process = FlowHistory.lastProcess(history);
        if (process.isEmpty()) {
            return Optional.empty();
        }
        return process.getLast().figures().components().keySet().stream()
                .filter(key -> key.component().kind() == FlowComponentKind.EXPORTER)
                .filter(key -> exporters.contains(key.component().id()))
                .filter(key -> process.stream().anyMatch(each -> each.figures().of(key).sent() > 0))
                .flatMap(key ->
                        Backlog.behindSince(key, process)
                                .map(since ->
                                        new ExporterWait(
                                                key.component().id(),
                                                host,
                                                State.BEHIND_BEFORE_EDIT,
                                                since,
                                                FlowHistory.expiry(history)))
                                .stream())
                .min(
                        Comparator.comparing(ExporterWait::since)
                                .thenComparing(ExporterWait::exporter));
    }

    public boolean isOnChangedHost() {
        return state != State.BEHIND_BEFORE_EDIT;
    }

    public boolean isCurrent(Instant now) {
        return until.map(now::isBefore).orElse(true);
    }

    public String text() {
        return switch (state) {
            case FAILING -> ofChangedHost("is failing to send data");
            case BEHIND ->
                    ofChangedHost("has data waiting in its queue")
                            + "; that host already has the edit, and can lose the data if it is wrong";
            case UNKNOWN -> ofChangedHost("has yet to report that it delivers");
            case BEHIND_BEFORE_EDIT ->
                    "the change edits the URL path of the exporter %s, which has data waiting in its queue on %s; a wrong path would drop that data"
                            .formatted(exporter, host);
        };
    }

    private String ofChangedHost(String problem) {
        return "the change adds or edits the exporter %s, which %s on %s"
                .formatted(exporter, problem, host);
    }

    /** What ends the wait. */
    public String next() {
        return switch (state) {
            case FAILING, BEHIND ->
                    "the exporter delivers its data on that host, or a commit corrects it";
            case BEHIND_BEFORE_EDIT -> "that host has sent its queue to the present path";
            case UNKNOWN -> "that host reports a delivery, or three report intervals pass";
        };
    }
}
