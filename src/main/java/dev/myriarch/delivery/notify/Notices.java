package dev.myriarch.delivery.notify;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFailures;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.distribution.release.Release;
import dev.myriarch.fleet.dataflow.Outage;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.sync.GitopsStatus;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.lib.base.names.ShortRevision;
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
     * @return empty when nobody is told of this
     */
    public static Optional<Notification> rollout(
            String key,
            String type,
            String text,
            Rollout rollout,
            RolloutFailures failures,
            Instant now) {
        return NotificationEvent.of(type)
                .map(event ->
                        new Notification(
                                event,
                                key,
                                title(event, rollout),
                                sentence(text) + next(event, rollout),
                                facts(event, rollout, failures),
                                "rollouts/" + rollout.id(),
                                now));
    }

    private static String title(NotificationEvent event, Rollout rollout) {
        String fleet = rollout.change().fleet();
        return switch (event) {
            case ROLLOUT_STARTED -> "A rollout started in " + fleet;
            case ROLLOUT_WAITING_APPROVAL ->
                    "A rollout in %s is waiting for approval".formatted(fleet);
            case ROLLOUT_PAUSED -> "The rollout in %s is paused".formatted(fleet);
            case ROLLOUT_FAILED -> "The rollout in %s failed".formatted(fleet);
            case ROLLOUT_COMPLETED -> "The rollout in %s is complete".formatted(fleet);
            case ROLLOUT_ROLLED_BACK -> "The rollout in %s was rolled back".formatted(fleet);
            case ROLLOUT_REGRESSION ->
                    "Regression in %s after %s %s"
                            .formatted(
                                    fleet,
                                    isConfig(rollout) ? "commit" : rollout.change().kind().text(),
                                    shortTarget(rollout));
            case ROLLOUT_STUCK -> "The rollout in %s is stalled".formatted(fleet);
            case RELEASE_NEW,
                    RELEASE_BREAKING,
                    PROMOTION_PROMOTED,
                    PROMOTION_HELD,
                    GITOPS_SYNC_FAILED,
                    AGENT_OFFLINE_MANY,
                    AGENT_DROPPING_DATA,
                    AUDIT_END,
                    TEST ->
                    throw new IllegalArgumentException(event + " is about no rollout");
        };
    }

    /** A restart has no rollback, and that of a revert would restore the reverted change. */
    private static String next(NotificationEvent event, Rollout rollout) {
        boolean isChange = rollout.purpose() == RolloutPurpose.CHANGE;
        return switch (event) {
            case ROLLOUT_WAITING_APPROVAL -> " Review the previous wave, then approve or abort.";
            case ROLLOUT_PAUSED ->
                    " No more agents will change. Check the failed ones, then "
                            + (isChange
                                    ? "fix the change, roll back, retry or resume."
                                    : "retry, resume or abort.");
            case ROLLOUT_FAILED ->
                    " It will not continue automatically: an operator has to "
                            + (isChange ? "abort it or roll it back." : "retry or abort it.");
            case ROLLOUT_ROLLED_BACK ->
                    isChange
                            ? " The agents have what they had before. "
                                    + (rollout.change().kind().isHostPackage()
                                            ? "Correct the change, or retry the rollout."
                                            : "Correct the change in Git to try again.")
                            : " The agents have the reverted change again. Revert the fleet again, or commit a fix.";
            case ROLLOUT_REGRESSION -> undo(rollout);
            case ROLLOUT_STUCK -> " The rollout page shows what each agent is waiting for.";
            case ROLLOUT_STARTED,
                    ROLLOUT_COMPLETED,
                    RELEASE_NEW,
                    RELEASE_BREAKING,
                    PROMOTION_PROMOTED,
                    PROMOTION_HELD,
                    GITOPS_SYNC_FAILED,
                    AGENT_OFFLINE_MANY,
                    AGENT_DROPPING_DATA,
                    AUDIT_END,
                    TEST ->
                    "";
        };
    }

    private static String undo(Rollout rollout) {
        Rollout.Change change = rollout.change();
        if (rollout.isRestart()) {
            return " The rollout only restarted the collectors. Check the files and secrets that they read at startup.";
        }
        if (rollout.purpose() == RolloutPurpose.REVERT) {
            return " The rollout was a revert. Check the backend, or commit a fix.";
        }
        if (change.kind() == RolloutKind.SECRETS) {
            return " To undo the change, restore the previous value in the secret's file.";
        }
        if (change.kind() == RolloutKind.CONNECTION) {
            return " To undo the change, restore the previous settings and request another connection change.";
        }
        if (change.kind().isHostPackage()) {
            return " To undo the upgrade, set the previous %s version in Git."
                    .formatted(change.kind().text());
        }
        if (!isConfig(rollout)) {
            return " To undo the upgrade, set %s in Git, or run: myrctl fleet set-version %s %s --reason regression"
                    .formatted(
                            change.from().isEmpty()
                                    ? "the previous version"
                                    : "version " + change.from(),
                            change.fleet(),
                            change.from().isEmpty() ? "VERSION" : change.from());
        }
        return " To undo the change, run: myrctl fleet revert %s%s --reason regression"
                .formatted(
                        change.fleet(),
                        RolloutPurpose.previousRevision(rollout)
                                .map(revision ->
                                        " --to "
                                                + (HotfixId.parse(revision).isPresent()
                                                        ? ShortRevision.argument(revision)
                                                        : ShortRevision.compact(revision)))
                                .orElse(""));
    }

    private static boolean isConfig(Rollout rollout) {
        return rollout.change().kind() == RolloutKind.CONFIG;
    }

    private static String shortTarget(Rollout rollout) {
        return isConfig(rollout)
                ? ShortRevision.compact(rollout.change().to())
                : rollout.change().to();
    }

    private static Map<String, String> facts(
            NotificationEvent event, Rollout rollout, RolloutFailures failures) {
        Map<String, String> facts = new LinkedHashMap<>();
        rollout.change()
                .kind()
                .hostPackage()
                .ifPresent(each -> facts.put("Host package", each.text()));
        facts.put(isConfig(rollout) ? "Configuration" : "Version", shortTarget(rollout));
        RolloutPurpose purpose = rollout.purpose();
        if (purpose != RolloutPurpose.CHANGE) {
            facts.put(
                    "Purpose",
                    (RolloutPurpose.isExpedited(rollout) ? "expedited " : "") + purpose.text());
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
            Rollout rollout, RolloutFailures failures, Instant since, Instant now) {
        return rollout(
                        rollout.id() + " " + since,
                        NotificationEvent.ROLLOUT_STUCK.text(),
                        "nothing has changed since " + since,
                        rollout,
                        failures,
                        now)
                .orElseThrow();
    }

    public static Notification syncFailed(GitopsStatus status, Instant now) {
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
                                ? "It has %d errors.".formatted(errors.size())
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
                "If it began with a rollout, roll back. Otherwise check the backend, its credentials and the network.",
                facts,
                "agents?fleet=%s&healthState=dropping_data".formatted(fleet.name()),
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
        return begun.endsWith(".") ? begun : begun + ".";
    }
}
