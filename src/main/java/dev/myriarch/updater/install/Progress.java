package dev.myriarch.updater.install;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * An attempt as it stands: each report is complete, so that a lost one does no harm. Texts are free
 * of secrets and at most 1000 characters long.
 *
 * @param version that was offered, with a leading v
 * @param from the version that was active before, with a leading v; empty when there was none
 * @param startedAt identifies the attempt
 * @param changedAt when {@link #phase} became what it is
 * @param steps that have begun; once the attempt has ended all but {@code ROLLING_BACK}, which is
 *     there only when it happened
 * @param outcome empty while the attempt runs
 * @param downloadPercent present only while the archive is downloaded
 */
public record Progress(
        String version,
        String from,
        Instant startedAt,
        Instant changedAt,
        Map<InstallStep, Step> steps,
        Optional<Outcome> outcome,
        OptionalInt downloadPercent) {
    private static final int MAXIMUM_TEXT = 1000;

    public Progress {
        Objects.requireNonNull(version, "version");
        Objects.requireNonNull(from, "from");
        Objects.requireNonNull(startedAt, "startedAt");
        Objects.requireNonNull(changedAt, "changedAt");
        Map<InstallStep, Step> ordered = new EnumMap<>(InstallStep.class);
        ordered.putAll(steps);
        steps = Collections.unmodifiableMap(ordered);
        Objects.requireNonNull(outcome, "outcome");
    }

    /** Without a download in progress. */
    public Progress(
            String version,
            String from,
            Instant startedAt,
            Instant changedAt,
            Map<InstallStep, Step> steps,
            Optional<Outcome> outcome) {
        this(version, from, startedAt, changedAt, steps, outcome, OptionalInt.empty());
    }

    public Progress withDownloadPercent(int percent) {
        return new Progress(
                version, from, startedAt, changedAt, steps, outcome, OptionalInt.of(percent));
    }

    /** An attempt that begins, with its first step. */
    public static Progress begin(String version, String from, Instant now) {
        return new Progress(version, from, now, now, Map.of(), Optional.empty())
                .enter(InstallStep.DOWNLOADING, now);
    }

    /** The step that ran is done, and the next one runs. */
    Progress enter(InstallStep step, Instant now) {
        Map<InstallStep, Step> next = closed(State.DONE, "", now);
        next.put(step, new Step(State.RUNNING, now, now, ""));
        return new Progress(version, from, startedAt, now, next, Optional.empty());
    }

    /** The step that ran failed; the attempt goes on with the way back, or ends. */
    Progress fail(String reason, Instant now) {
        return new Progress(
                version,
                from,
                startedAt,
                changedAt,
                closed(State.FAILED, cut(reason), now),
                Optional.empty());
    }

    /** The attempt goes on after all. */
    Progress reopen() {
        Map<InstallStep, Step> begun = new EnumMap<>(InstallStep.class);
        begun.putAll(steps);
        begun.values().removeIf(step -> step.state() == State.SKIPPED);
        return new Progress(version, from, startedAt, changedAt, begun, Optional.empty());
    }

    /** The attempt is over; steps that never ran are skipped. */
    public Progress end(Outcome result, Instant now) {
        Map<InstallStep, Step> all = closed(State.DONE, "", now);
        for (InstallStep step : InstallStep.values()) {
            if (step != InstallStep.ROLLING_BACK) {
                all.putIfAbsent(step, new Step(State.SKIPPED, now, now, ""));
            }
        }
        return new Progress(version, from, startedAt, now, all, Optional.of(bounded(result)));
    }

    private Map<InstallStep, Step> closed(State state, String error, Instant now) {
        Map<InstallStep, Step> all = new EnumMap<>(InstallStep.class);
        steps.forEach((name, step) ->
                all.put(
                        name,
                        step.state() == State.RUNNING
                                ? new Step(state, step.startedAt(), now, error)
                                : step));
        return all;
    }

    private static Outcome bounded(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Succeeded succeeded -> succeeded;
            case Outcome.RolledBack(String reason) -> new Outcome.RolledBack(cut(reason));
            case Outcome.Failed(String reason, boolean hostWorks, boolean isCancelled) ->
                    new Outcome.Failed(cut(reason), hostWorks, isCancelled);
        };
    }

    /** Drops an incomplete last word: the server cannot redact a part of a secret. */
    private static String cut(String text) {
        int space = text.lastIndexOf(' ', MAXIMUM_TEXT - 2);
        return text.length() > MAXIMUM_TEXT && space > 0
                ? text.substring(0, space) + " …"
                : Ellipsis.atEnd(text, MAXIMUM_TEXT);
    }

    /** The name of the outcome, or of the latest step. */
    public String phase() {
        return outcome.map(Outcome::text)
                .orElseGet(() ->
                        steps.keySet().stream()
                                .reduce((_, later) -> later)
                                .orElse(InstallStep.DOWNLOADING)
                                .text());
    }

    /** Why the attempt did not succeed; empty otherwise. */
    public String error() {
        return switch (outcome.orElse(new Outcome.Succeeded())) {
            case Outcome.Succeeded() -> "";
            case Outcome.RolledBack(String reason) -> reason;
            case Outcome.Failed(String reason, _, _) -> reason;
        };
    }

    /**
     * Whether it was cancelled before it changed the host, which says nothing about the package.
     */
    public boolean wasCancelled() {
        return outcome.orElse(null) instanceof Outcome.Failed failed && failed.isCancelled();
    }

    /** Whether it failed before the package had arrived, which says nothing about the package. */
    public boolean hasFailedToDownload() {
        Step download = steps.get(InstallStep.DOWNLOADING);
        return download != null && download.state() == State.FAILED;
    }

    /** False when the attempt left a host whose collector does not work. */
    public boolean isHealthy() {
        return !(outcome.orElse(new Outcome.Succeeded())
                        instanceof Outcome.Failed(_, boolean hostWorks, _))
                || hostWorks;
    }

    public enum State implements LowerCaseEnum {
        RUNNING,
        DONE,
        FAILED,
        SKIPPED
    }

    /**
     * @param error why it failed; empty otherwise
     */
    public record Step(State state, Instant startedAt, Instant changedAt, String error) {
        public Step {
            Objects.requireNonNull(state, "state");
            Objects.requireNonNull(startedAt, "startedAt");
            Objects.requireNonNull(changedAt, "changedAt");
            Objects.requireNonNull(error, "error");
        }
    }
}
