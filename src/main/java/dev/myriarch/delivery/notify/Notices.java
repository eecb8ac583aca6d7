package dev.myriarch.delivery.notify;

import dev.myriarch.delivery.history.ExportStop;
import dev.myriarch.delivery.history.HistoryEntry;
import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.history.StatusWarning;
import dev.myriarch.delivery.history.advice.NextStep;
import dev.myriarch.delivery.history.advice.NextSteps;
import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFailures;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.distribution.release.Release;
import dev.myriarch.fleet.dataflow.Outage;
import dev.myriarch.fleet.gitops.model.Boundary;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RejectedRevision;
import dev.myriarch.fleet.gitops.sync.GitopsStatus;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.domain.FleetScope;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The words of every notification: what happened, and what to do next. */
public final class Notices {
    private static final String LATER_LOSS =
            "Data is lost, without a further message, once a queue is full or its retries run out (after 5 minutes by default).";

    private static final String NO_RETRY =
            " A rollout does not retry its failed hosts automatically.";

    private static final int SHOWN = 5;

    private Notices() {}

    public static Notification release(Release release, Instant now) {
        List<Release.Change> breaking = release.changes(Release.ChangeKind.BREAKING);
        Map<String, String> facts = new LinkedHashMap<>();
        breaking.stream()
                .limit(SHOWN)
                .forEach(change ->
                        facts.merge(
                                change.component(),
                                change.text().lines().findFirst().orElse(""),
                                (one, other) -> one + "; " + other));
        String summary =
                breaking.isEmpty()
                        ? release.changelogProblem()
                                .map(why -> "Its breaking changes are not known yet: " + why + ".")
                                .orElse("Its changelogs list no breaking changes.")
                        : "It has %d breaking changes. The release page shows which of your fleets are affected, and where; read it before you upgrade."
                                .formatted(breaking.size());
        return new Notification(
                breaking.isEmpty()
                        ? NotificationEvent.RELEASE_NEW
                        : NotificationEvent.RELEASE_BREAKING,
                release.distribution() + " " + release.version(),
                "%s %s is out".formatted(release.distribution(), release.version()),
                summary,
                facts,
                "releases/%s/%s".formatted(release.distribution(), release.version()),
                now);
    }

    /**
     * @param key names what happened among all that happens to rollouts
     * @param text what the engine says about it
     * @param commits the rollout's own, the newest first
     * @return empty when nobody is told of this
     */
    public static Optional<Notification> rollout(
            String key,
            String type,
            String text,
            Rollout rollout,
            RolloutFailures failures,
            HistoryReader.View histories,
            List<FleetCommit> commits,
            Instant now) {
        String target = shortTarget(rollout, histories, commits);
        return NotificationEvent.of(type)
                .map(event ->
                        new Notification(
                                event,
                                key,
                                title(event, rollout, target, commits),
                                sentence(
                                                isConfig(rollout)
                                                        ? withOwnCommit(
                                                                OperatorPause.shown(rollout, text),
                                                                rollout.change().to(),
                                                                target)
                                                        : text)
                                        + next(event, rollout, histories),
                                withHolds(
                                        facts(event, rollout, target, failures),
                                        rollout,
                                        histories),
                                "rollouts/" + rollout.id(),
                                now));
    }

    private static Map<String, String> withHolds(
            Map<String, String> facts, Rollout rollout, HistoryReader.View histories) {
        histories.holdsOf(rollout).stream()
                .limit(SHOWN)
                .forEach(each ->
                        facts.merge(
                                "Held",
                                each.text(histories.of(each)) + ".",
                                (one, other) -> one + " " + other));
        return facts;
    }

    private static String title(
            NotificationEvent event, Rollout rollout, String target, List<FleetCommit> commits) {
        String fleet = rollout.change().fleet();
        Optional<String> change =
                CommitNotices.headline(commits)
                        .filter(_ ->
                                isConfig(rollout) && rollout.purpose() == RolloutPurpose.CHANGE);
        String name = "rollout" + change.map(each -> " of " + each).orElse("");
        return switch (event) {
            case ROLLOUT_STARTED -> "A %s started in %s".formatted(name, fleet);
            case ROLLOUT_WAITING_APPROVAL ->
                    "A %s in %s is waiting for approval".formatted(name, fleet);
            case ROLLOUT_PAUSED -> "The %s in %s is paused".formatted(name, fleet);
            case ROLLOUT_FAILED -> "The %s in %s failed".formatted(name, fleet);
            case ROLLOUT_COMPLETED -> "The %s in %s is complete".formatted(name, fleet);
            case ROLLOUT_ROLLED_BACK -> "The %s in %s was rolled back".formatted(name, fleet);
            case ROLLOUT_REGRESSION ->
                    "Regression in %s after %s"
                            .formatted(fleet, change.orElse(cause(rollout, target)));
            case ROLLOUT_STUCK -> "The %s in %s is stalled".formatted(name, fleet);
            case RELEASE_NEW,
                    RELEASE_BREAKING,
                    PROMOTION_PROMOTED,
                    PROMOTION_HELD,
                    GITOPS_SYNC_FAILED,
                    AGENT_OFFLINE_MANY,
                    AGENT_DROPPING_DATA,
                    AGENT_OUTAGE_ENDED,
                    SYSTEM_RESTORE_HOLD,
                    AUDIT_END,
                    TEST ->
                    throw new IllegalArgumentException(event + " is about no rollout");
        };
    }

    /**
     * The next step for a notification. It points to {@code myrctl} for the answers to a question,
     * because they may have changed by the time the message is read.
     */
    private static String next(
            NotificationEvent event, Rollout rollout, HistoryReader.View histories) {
        if (event == NotificationEvent.ROLLOUT_STARTED
                || event == NotificationEvent.ROLLOUT_COMPLETED) {
            return "";
        }
        return NextSteps.ofRollout(histories, FleetScope.EVERYTHING, rollout, Optional.empty())
                .map(step ->
                        step.kind() == NextStep.Kind.QUESTION
                                ? " %s For your options, run: myrctl rollout show %s"
                                        .formatted(sentence(step.text()), rollout.id())
                                : " For the next step, run: myrctl rollout show " + rollout.id())
                .orElseGet(() -> seeStatus(rollout.change().fleet()));
    }

    static String seeStatus(String fleet) {
        return " For the next step, run: myrctl status " + fleet;
    }

    private static boolean isConfig(Rollout rollout) {
        return rollout.change().kind() == RolloutKind.CONFIG;
    }

    private static String cause(Rollout rollout, String target) {
        return switch (rollout.purpose()) {
            case RESTART -> "a restart";
            case REVERT -> "the undo that returned it to " + target;
            case CHANGE ->
                    (isConfig(rollout) ? "commit" : rollout.change().kind().text()) + " " + target;
        };
    }

    /** The fleet's own commit: the revision itself may be a commit of another team. */
    private static String shortTarget(
            Rollout rollout, HistoryReader.View histories, List<FleetCommit> commits) {
        Rollout.Change change = rollout.change();
        if (!isConfig(rollout)) {
            return change.to();
        }
        return histories.of(change.fleet()).entries().reversed().stream()
                .filter(each ->
                        each.status().rollouts().contains(rollout.id())
                                && each.isHotfix() == HotfixId.parse(change.to()).isPresent())
                .findFirst()
                .map(HistoryEntry::label)
                .or(() -> histories.label(change.fleet(), change.to()))
                // The leader starts a rollout before it writes the history.
                .orElseGet(() ->
                        ShortRevision.compact(
                                commits.isEmpty() || HotfixId.parse(change.to()).isPresent()
                                        ? change.to()
                                        : commits.getFirst().sha()));
    }

    /** The engine's texts name the revision, which may be a commit of another team. */
    static String withOwnCommit(String text, String revision, String ownCommit) {
        return text.replace(
                " " + ShortRevision.of(revision),
                " " + ShortRevision.withLabel(revision, ownCommit));
    }

    /** The revision, and the fleet's own commit if that is another one. */
    static Map<String, String> revisionFacts(String revision, String ownCommit) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("Configuration", ShortRevision.compact(revision));
        if (!facts.containsValue(ownCommit)) {
            facts.put("Fleet commit", ownCommit);
        }
        return facts;
    }

    private static Map<String, String> facts(
            NotificationEvent event, Rollout rollout, String target, RolloutFailures failures) {
        Map<String, String> facts = new LinkedHashMap<>();
        rollout.change()
                .kind()
                .hostPackage()
                .ifPresent(each -> facts.put("Host package", each.text()));
        if (isConfig(rollout)) {
            facts.putAll(revisionFacts(rollout.change().to(), target));
        } else {
            facts.put("Version", target);
        }
        RolloutPurpose purpose = rollout.purpose();
        if (purpose != RolloutPurpose.CHANGE) {
            facts.put(
                    "Purpose",
                    (RolloutFlag.EXPEDITED.isOn(rollout) ? "expedited " : "") + purpose.text());
        }
        TargetCounts counts = rollout.counts();
        facts.put("Agents", String.valueOf(counts.total()));
        if (event == NotificationEvent.ROLLOUT_STARTED) {
            return facts;
        }
        facts.put("Succeeded", String.valueOf(counts.of(TargetStatus.SUCCEEDED)));
        facts.put("Failed", String.valueOf(failures.agents()));
        facts.put("Skipped", String.valueOf(counts.of(TargetStatus.SKIPPED)));
        if (counts.unhealthyBefore() > 0) {
            facts.put("Unhealthy before", String.valueOf(counts.unhealthyBefore()));
        }
        if (counts.of(TargetStatus.ROLLED_BACK) > 0) {
            facts.put("Rolled back", String.valueOf(counts.of(TargetStatus.ROLLED_BACK)));
        }
        failures.mostCommonError().ifPresent(error -> facts.put("Most common error", error));
        return facts;
    }

    /**
     * @param since when something changed last
     */
    public static Notification stuck(
            Rollout rollout,
            RolloutFailures failures,
            HistoryReader.View histories,
            Instant since,
            Instant now) {
        return rollout(
                        rollout.id() + " " + since,
                        NotificationEvent.ROLLOUT_STUCK.text(),
                        "nothing has changed since " + since,
                        rollout,
                        failures,
                        histories,
                        List.of(),
                        now)
                .orElseThrow();
    }

    /**
     * @param boundaries of the active revision
     */
    public static Notification syncFailed(
            GitopsStatus status, List<Boundary> boundaries, Instant now) {
        List<Issue> errors = status.issues().stream().filter(Issue::isError).toList();
        Map<String, String> facts = new LinkedHashMap<>();
        errors.stream()
                .limit(SHOWN)
                .forEach(issue ->
                        facts.putIfAbsent(issue.file() + ":" + issue.line(), issue.message()));
        String newest = status.latest().map(Commit::sha).map(ShortRevision::compact).orElse("");
        boolean isRefused = status.message().isEmpty();
        if (isRefused && status.held().isPresent()) {
            return new Notification(
                    NotificationEvent.GITOPS_SYNC_FAILED,
                    newest,
                    "Revision %s needs %s"
                            .formatted(
                                    newest,
                                    status.unconfirmed().isPresent() ? "confirmation" : "approval"),
                    sentence(errors.getFirst().message()),
                    Map.of(),
                    "gitops",
                    now);
        }
        return new Notification(
                NotificationEvent.GITOPS_SYNC_FAILED,
                isRefused ? newest : "source since " + status.succeededAt().orElse(Instant.EPOCH),
                isRefused
                        ? "Revision %s was rejected".formatted(newest)
                        : "The repository cannot be read",
                (isRefused
                                ? "It has %s: %s."
                                        .formatted(
                                                Plural.of(errors.size(), "error"),
                                                RejectedRevision.of(
                                                                newest,
                                                                List.of(),
                                                                errors,
                                                                boundaries)
                                                        .reason())
                                : sentence(status.message()))
                        + " Agents stay on the previous revision until this is fixed.",
                facts,
                "gitops",
                now);
    }

    /**
     * @param offline of {@code total} collectors, for longer than {@code patience}
     */
    public static Notification offline(
            String fleet, long offline, long total, Duration patience, Instant now) {
        return new Notification(
                NotificationEvent.AGENT_OFFLINE_MANY,
                fleet,
                "%d of %d agents of %s are offline".formatted(offline, total, fleet),
                "They have not been seen for %d minutes. If they are at one site, check its network first, then the hosts."
                        .formatted(patience.toMinutes()),
                Map.of(),
                "agents?fleet=%s&status=offline".formatted(fleet),
                now);
    }

    /**
     * @param isWidespread has a key of its own, so that one failing host does not hide a later
     *     outage
     */
    public static Notification droppingData(
            DroppingFleet fleet, boolean isWidespread, Instant now) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("Most common cause", fleet.cause());
        fleet.queued()
                .ifPresent(queued -> facts.put("Queued", queued.describe(now) + ". " + LATER_LOSS));
        fleet.error().ifPresent(error -> facts.put("Collector's error", error));
        return new Notification(
                NotificationEvent.AGENT_DROPPING_DATA,
                fleet.name() + (isWidespread ? " widespread" : ""),
                "%d of %d agents of %s %s %s data"
                        .formatted(
                                fleet.dropping(),
                                fleet.total(),
                                fleet.name(),
                                fleet.dropping() == 1 ? "is" : "are",
                                fleet.queued().isPresent() ? "queueing" : "dropping"),
                "Check the backend, its credentials and the network.",
                facts,
                "agents?fleet=%s&healthState=dropping_data".formatted(fleet.name()),
                now);
    }

    /** Has the event of dropped data, so that it reaches the same channels. */
    public static Notification exportStopped(
            String fleet, ExportStop stop, StatusWarning warning, Instant now) {
        Map<String, String> facts = new LinkedHashMap<>();
        warning.details().stream()
                .limit(SHOWN)
                .forEach(each -> facts.put("Recent rollout " + (facts.size() + 1), sentence(each)));
        return new Notification(
                NotificationEvent.AGENT_DROPPING_DATA,
                "%s exports no %s since %s".formatted(fleet, stop.signal().text(), stop.since()),
                "Fleet %s has stopped exporting %s".formatted(fleet, stop.signal().text()),
                sentence(warning.text()),
                facts,
                "fleets/" + fleet,
                now);
    }

    /**
     * Replaces the messages of the fleets, and has their event so that it reaches the same
     * channels.
     */
    public static Notification outage(Outage outage, Instant now) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("Destination", outage.destination());
        facts.put("Fleets", String.join(", ", outage.fleets()));
        if (outage.queued() > 0) {
            facts.put("Queued", LATER_LOSS);
        }
        outage.cause().ifPresent(cause -> facts.put("Collector's error", cause));
        return new Notification(
                NotificationEvent.AGENT_DROPPING_DATA,
                "outage %s %s".formatted(outage.destination(), outage.since()),
                "The destination %s is down".formatted(outage.destination()),
                sentence(outage.describe(now))
                        + " Unchanged agents fail too, so check the destination and the network.",
                facts,
                "agents?healthState=dropping_data",
                now);
    }

    public static Notification outageEnded(
            String destination, Instant since, List<String> fleets, Instant now) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("Destination", destination);
        facts.put("Fleets", String.join(", ", fleets));
        return new Notification(
                NotificationEvent.AGENT_OUTAGE_ENDED,
                destination + " " + since,
                "Exports have recovered from the outage of " + destination,
                "Most agents of each fleet no longer report failing exports. Any that still do get a separate message."
                        + NO_RETRY
                        + seeStatus("FLEET"),
                facts,
                "agents?healthState=dropping_data",
                now);
    }

    /** Names no cause: the destination may be back, or someone may have undone a change. */
    public static Notification fleetRecovered(
            DroppingFleet fleet, int reporting, Instant since, Instant now) {
        return new Notification(
                NotificationEvent.AGENT_OUTAGE_ENDED,
                "fleet %s %s".formatted(fleet.name(), since),
                "Fleet %s is delivering data again; %d of %d agents report"
                        .formatted(fleet.name(), reporting, fleet.total()),
                "No reporting agent is dropping data or has a stalled queue."
                        + NO_RETRY
                        + seeStatus(fleet.name()),
                Map.of(),
                "agents?fleet=" + fleet.name(),
                now);
    }

    /**
     * The same all day, so that it is sent once.
     *
     * @param end position and hash of the newest entry
     */
    public static Notification auditEnd(String end, Instant now) {
        return new Notification(
                NotificationEvent.AUDIT_END,
                LocalDate.ofInstant(now, ZoneOffset.UTC).toString(),
                "Where the audit log ends today",
                "Keep this message: a log that was rewritten later will not match it. Check with myrctl audit verify FILE --end and the text below.",
                Map.of("End", end),
                "audit",
                now);
    }

    public static Notification restoreHold(String evidence, Instant since) {
        return new Notification(
                NotificationEvent.SYSTEM_RESTORE_HOLD,
                since.toString(),
                "The database was restored and needs a review",
                "Collectors keep running, but hosts get no change and no secret. Run myriarchd review-restore on the server.",
                Map.of("Evidence", evidence),
                "",
                since);
    }

    /**
     * @param by name of who tries it out
     */
    public static Notification test(String channel, String by, Instant now) {
        return new Notification(
                NotificationEvent.TEST,
                channel + " " + now,
                "myriarch reaches this channel",
                "%s sent this test to channel %s. No action is needed.".formatted(by, channel),
                Map.of(),
                "notifications",
                now);
    }

    static String sentence(String text) {
        if (text.isEmpty()) {
            return "";
        }
        String begun = Character.toUpperCase(text.charAt(0)) + text.substring(1);
        return begun.endsWith(".") || begun.endsWith("?") ? begun : begun + ".";
    }
}
