package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.FleetNotes;
import dev.myriarch.delivery.rollout.MaskingNotes;
import dev.myriarch.delivery.rollout.NewReference;
import dev.myriarch.delivery.rollout.OperatorOverride;
import dev.myriarch.delivery.rollout.PauseNotes;
import dev.myriarch.delivery.rollout.PlanNotes;
import dev.myriarch.delivery.rollout.ProgressNotes;
import dev.myriarch.delivery.rollout.RollbackNotes;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutAuthors;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.StatusCause;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.delivery.rollout.check.AnalysisJson;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stored form of {@link RolloutNotes}, in the column {@code rollouts.annotations}. Replicas of
 * other releases and some SQL statements read the same keys, so no key changes its name or form. An
 * empty value has no key.
 */
public final class RolloutNotesJson {
    /** The keys that this release reads and writes. */
    enum Key {
        CATCH_UP("catchUp"),
        WITHDRAWAL("withdrawsPromotion"),
        MOVED_AGENTS("movedAgents"),
        AFTER_OUTAGE("afterOutage"),
        REPLACES_NEWER("replacesNewer"),
        EXPEDITED("expedited"),
        DISTRIBUTION_MOVE("distributionMove"),
        NOT_ROLLED_BACK("notRolledBack"),
        AUTHORS("authorEmail"),
        KNOWN_AUTHORS("knownAuthorEmail"),
        UNPINNED_BY("unpinnedBy"),
        HOTFIX_BY("hotfixBy"),
        REPORT_INTERVAL("selfTelemetryInterval"),
        CONTENT_COUNTERS("selfTelemetryContents"),
        OFFLINE_RETENTION("offlineRetention"),
        EXECUTOR("executor"),
        EXECUTOR_REFERENCE("executorRef"),
        DISTRIBUTION("distribution"),
        PARAMETERS("updateParams"),
        COMMIT("gitCommit"),
        PREVIOUS_DISTRIBUTIONS("previousDistributions"),
        DESCRIPTION("description"),
        PREVIOUS_REVISION("previousRevision"),
        KEPT_REVISION("keptRevision"),
        UNCHECKED_WAVE("removesSelfTelemetry"),
        CARRIED_APPROVAL_WAVE("carriedApprovalWave"),
        NEW_REFERENCES("newReferences"),
        STATUS_CAUSE("statusCause"),
        CARRIED_FROM("pauseCarriedFrom"),
        CARRIED_ORIGIN("pauseOrigin"),
        HOLDS("holds"),
        PAUSING_FINDINGS("pausedForFindings"),
        CONFIG_GATE("configGate"),
        FREEZE_OVERRIDE("freezeOverride"),
        BACKLOG_OVERRIDE("backlogOverride"),
        VOLUME_DROP_ACCEPTED("volumeDropAccepted"),
        NOTIFIED_CHECK("checkNotified"),
        NOTIFIED_BACKLOG_WAVE("backlogNotifiedWave"),
        ACKNOWLEDGED_UNHEALTHY("acknowledgedUnhealthyBefore"),
        EARLIER_COMPLETIONS("earlierCompletions"),
        MASKING("maskingLosses"),
        ROLLBACK("rollback");

        final String stored;

        Key(String stored) {
            this.stored = stored;
        }
    }

    /**
     * SQL for the column with the notes of one parameter. It keeps the purpose, the keys of other
     * releases, and the new references, which the decision that creates a rollout does not know.
     */
    static final String REPLACED =
            Stream.of(Key.values())
                    .filter(key -> key != Key.NEW_REFERENCES)
                    .map(key -> key.stored)
                    .collect(
                            Collectors.joining(
                                    ",", "(annotations - '{", "}'::text[]) || ?::jsonb"));

    private RolloutNotesJson() {}

    public static RolloutNotes read(Value.Mapping stored) {
        return new Reader(JsonObject.ofStored(stored, "the notes of a rollout")).notes();
    }

    static Value.Mapping write(RolloutNotes notes) {
        return new Value.Mapping(new Writer().notes(notes));
    }

    /** With the key from which the column {@code purpose} is generated. */
    static Value.Mapping writeNew(Rollout rollout) {
        Map<String, Value> entries = new Writer().notes(rollout.notes());
        if (rollout.purpose() != RolloutPurpose.CHANGE) {
            entries.put("purpose", Value.of(rollout.purpose().text()));
        }
        return new Value.Mapping(entries);
    }

    private static Key key(RolloutFlag flag) {
        return switch (flag) {
            case CATCH_UP -> Key.CATCH_UP;
            case WITHDRAWAL -> Key.WITHDRAWAL;
            case MOVED_AGENTS -> Key.MOVED_AGENTS;
            case AFTER_OUTAGE -> Key.AFTER_OUTAGE;
            case REPLACES_NEWER -> Key.REPLACES_NEWER;
            case EXPEDITED -> Key.EXPEDITED;
            case DISTRIBUTION_MOVE -> Key.DISTRIBUTION_MOVE;
            case NOT_ROLLED_BACK -> Key.NOT_ROLLED_BACK;
        };
    }

    private static Key key(OperatorOverride.Kind kind) {
        return switch (kind) {
            case FREEZE -> Key.FREEZE_OVERRIDE;
            case BACKLOG -> Key.BACKLOG_OVERRIDE;
            case CONFIG_GATE -> Key.CONFIG_GATE;
            case VOLUME_DROP -> Key.VOLUME_DROP_ACCEPTED;
        };
    }

    private static String code(StatusCause cause) {
        return switch (cause) {
            case OPERATOR_PAUSE -> "operatorPause";
            case DELETED_WHILE_PAUSED -> "deletedWhilePaused";
        };
    }

    private record Reader(JsonObject json) {
        RolloutNotes notes() {
            return new RolloutNotes(
                    Stream.of(RolloutFlag.values())
                            .filter(flag -> has(key(flag)))
                            .collect(Collectors.toSet()),
                    new RolloutAuthors(
                            lines(has(Key.AUTHORS) ? Key.AUTHORS : Key.KNOWN_AUTHORS),
                            has(Key.AUTHORS),
                            text(Key.UNPINNED_BY),
                            lines(Key.HOTFIX_BY)),
                    new FleetNotes(
                            text(Key.REPORT_INTERVAL).map(Duration::parse),
                            has(Key.CONTENT_COUNTERS),
                            text(Key.OFFLINE_RETENTION).map(Duration::parse)),
                    version(),
                    plan(),
                    pause(),
                    overrides(),
                    progress(),
                    masking());
        }

        private MaskingNotes masking() {
            return new MaskingNotes(
                    json.objects(Key.MASKING.stored).stream()
                            .map(each ->
                                    new MaskingNotes.Loss(
                                            AnalysisJson.readFinding(each.text("finding")),
                                            Set.copyOf(each.texts("ids"))))
                            .toList());
        }

        private VersionNotes version() {
            return new VersionNotes(
                    text(Key.EXECUTOR).orElse(""),
                    text(Key.EXECUTOR_REFERENCE).orElse(""),
                    text(Key.DISTRIBUTION).orElse(""),
                    object(Key.PARAMETERS)
                            .map(each -> new Value.Mapping(each.entries()))
                            .orElse(Value.emptyMapping()),
                    text(Key.COMMIT).orElse(""),
                    text(Key.PREVIOUS_DISTRIBUTIONS)
                            .map(names -> List.of(names.split(",")))
                            .orElse(List.of()),
                    text(Key.DESCRIPTION).orElse(""));
        }

        private PlanNotes plan() {
            Map<String, Integer> agents = new HashMap<>();
            object(Key.NEW_REFERENCES)
                    .ifPresent(all ->
                            all.entries()
                                    .keySet()
                                    .forEach(each -> agents.put(each, count(all, each))));
            return new PlanNotes(
                    text(Key.PREVIOUS_REVISION),
                    text(Key.KEPT_REVISION),
                    number(Key.UNCHECKED_WAVE),
                    number(Key.CARRIED_APPROVAL_WAVE),
                    NewReference.listed(agents));
        }

        private PauseNotes pause() {
            return new PauseNotes(
                    object(Key.STATUS_CAUSE).flatMap(Reader::cause),
                    id(Key.CARRIED_FROM)
                            .map(from -> new PauseNotes.Carried(from, id(Key.CARRIED_ORIGIN))),
                    json.texts(Key.HOLDS.stored).stream().map(UUID::fromString).toList(),
                    json.texts(Key.PAUSING_FINDINGS.stored),
                    object(Key.CONFIG_GATE).map(gate -> gate.texts("issues")).orElse(List.of()));
        }

        /** Empty for the code of a later release. */
        private static Optional<PauseNotes.Cause> cause(JsonObject note) {
            return Stream.of(StatusCause.values())
                    .filter(each -> code(each).equals(note.text("code")))
                    .findFirst()
                    .map(each -> new PauseNotes.Cause(each, note.text("reason")));
        }

        /** The key of the configuration gate has either its issues or its override. */
        private Map<OperatorOverride.Kind, OperatorOverride> overrides() {
            Map<OperatorOverride.Kind, OperatorOverride> all =
                    new EnumMap<>(OperatorOverride.Kind.class);
            for (OperatorOverride.Kind kind : OperatorOverride.Kind.values()) {
                object(key(kind))
                        .filter(each -> each.has("by"))
                        .map(Reader::override)
                        .ifPresent(each -> all.put(kind, each));
            }
            return all;
        }

        private static OperatorOverride override(JsonObject note) {
            return new OperatorOverride(
                    note.text("by"),
                    Instant.parse(note.text("at")),
                    note.optionalText("reason").orElse(""));
        }

        private ProgressNotes progress() {
            return new ProgressNotes(
                    text(Key.NOTIFIED_CHECK)
                            .map(attempt -> attempt.split(" ", 2))
                            .map(parts ->
                                    new ProgressNotes.CheckAttempt(
                                            Integer.parseInt(parts[0]), Instant.parse(parts[1]))),
                    number(Key.NOTIFIED_BACKLOG_WAVE),
                    number(Key.ACKNOWLEDGED_UNHEALTHY).orElse(0),
                    json.texts(Key.EARLIER_COMPLETIONS.stored).stream()
                            .map(Instant::parse)
                            .toList(),
                    object(Key.ROLLBACK).map(Reader::rollback).orElse(RollbackNotes.NONE));
        }

        private static RollbackNotes rollback(JsonObject note) {
            return new RollbackNotes(
                    note.flag("allowUnmasked"),
                    note.flag("compared"),
                    hosts(note.object("masked")),
                    hosts(note.object("unmasked")));
        }

        private static RollbackNotes.Hosts hosts(JsonObject hosts) {
            return new RollbackNotes.Hosts(count(hosts, "count"), hosts.texts("examples"));
        }

        private boolean has(Key key) {
            return json.has(key.stored);
        }

        private Optional<String> text(Key key) {
            return json.optionalText(key.stored);
        }

        private List<String> lines(Key key) {
            return text(key).orElse("").lines().toList();
        }

        private Optional<RolloutId> id(Key key) {
            return text(key).map(UUID::fromString).map(RolloutId::new);
        }

        private Optional<JsonObject> object(Key key) {
            return json.optionalObject(key.stored);
        }

        private OptionalInt number(Key key) {
            return has(key) ? OptionalInt.of(count(json, key.stored)) : OptionalInt.empty();
        }

        private static int count(JsonObject object, String key) {
            return (int) object.integer(key, 0, Integer.MAX_VALUE);
        }
    }

    private static final class Writer {
        private final Map<String, Value> entries = new LinkedHashMap<>();

        Map<String, Value> notes(RolloutNotes notes) {
            notes.flags().forEach(flag -> put(key(flag), Value.of(true)));
            authors(notes.authors());
            fleet(notes.fleet());
            version(notes.version());
            plan(notes.plan());
            pause(notes.pause());
            notes.overrides().forEach(this::override);
            progress(notes.progress());
            if (!notes.masking().losses().isEmpty()) {
                put(
                        Key.MASKING,
                        new Value.Sequence(
                                notes.masking().losses().stream().map(Writer::loss).toList()));
            }
            return entries;
        }

        private static Value loss(MaskingNotes.Loss loss) {
            return new Value.Mapping(
                    Map.of(
                            "finding",
                            Value.of(AnalysisJson.writeFinding(loss.finding())),
                            "ids",
                            Value.ofTexts(loss.ids().stream().sorted().toList())));
        }

        private void authors(RolloutAuthors authors) {
            String emails = String.join("\n", authors.emails());
            if (authors.areAllKnown()) {
                put(Key.AUTHORS, Value.of(emails));
            } else {
                text(Key.KNOWN_AUTHORS, emails);
            }
            text(Key.UNPINNED_BY, authors.unpinnedBy());
            text(Key.HOTFIX_BY, String.join("\n", authors.hotfixBy()));
        }

        private void fleet(FleetNotes fleet) {
            text(Key.REPORT_INTERVAL, fleet.reportInterval());
            if (fleet.hasContentCounters()) {
                put(Key.CONTENT_COUNTERS, Value.of(true));
            }
            text(Key.OFFLINE_RETENTION, fleet.offlineRetention());
        }

        private void version(VersionNotes version) {
            if (version.equals(VersionNotes.NONE)) {
                return;
            }
            // SQL finds host packages by their empty executor.
            put(Key.EXECUTOR, Value.of(version.executor()));
            text(Key.EXECUTOR_REFERENCE, version.executorReference());
            text(Key.DISTRIBUTION, version.distribution());
            mapping(Key.PARAMETERS, version.parameters().entries());
            text(Key.COMMIT, version.commit());
            text(Key.PREVIOUS_DISTRIBUTIONS, String.join(",", version.previousDistributions()));
            text(Key.DESCRIPTION, version.description());
        }

        private void plan(PlanNotes plan) {
            text(Key.PREVIOUS_REVISION, plan.previousRevision());
            text(Key.KEPT_REVISION, plan.keptRevision());
            number(Key.UNCHECKED_WAVE, plan.uncheckedWave());
            number(Key.CARRIED_APPROVAL_WAVE, plan.carriedApprovalWave());
            Map<String, Value> agents = new LinkedHashMap<>();
            plan.newReferences()
                    .forEach(each -> agents.put(each.reference(), Value.of(each.agents())));
            mapping(Key.NEW_REFERENCES, agents);
        }

        private void pause(PauseNotes pause) {
            pause.cause()
                    .map(cause -> Map.of("code", code(cause.code()), "reason", cause.reason()))
                    .ifPresent(cause -> put(Key.STATUS_CAUSE, Value.ofTexts(cause)));
            text(Key.CARRIED_FROM, pause.carried().map(PauseNotes.Carried::from));
            text(Key.CARRIED_ORIGIN, pause.carried().flatMap(PauseNotes.Carried::origin));
            texts(Key.HOLDS, pause.holds());
            texts(Key.PAUSING_FINDINGS, pause.findings());
            if (!pause.rejections().isEmpty()) {
                mapping(Key.CONFIG_GATE, Map.of("issues", Value.ofTexts(pause.rejections())));
            }
        }

        private void override(OperatorOverride.Kind kind, OperatorOverride note) {
            put(
                    key(kind),
                    Value.ofTexts(
                            Map.of(
                                    "by",
                                    note.by(),
                                    "at",
                                    note.at().toString(),
                                    "reason",
                                    note.reason())));
        }

        private void progress(ProgressNotes progress) {
            text(
                    Key.NOTIFIED_CHECK,
                    progress.notifiedCheck().map(each -> each.wave() + " " + each.since()));
            number(Key.NOTIFIED_BACKLOG_WAVE, progress.notifiedBacklogWave());
            if (progress.acknowledgedUnhealthy() > 0) {
                put(Key.ACKNOWLEDGED_UNHEALTHY, Value.of(progress.acknowledgedUnhealthy()));
            }
            texts(Key.EARLIER_COMPLETIONS, progress.earlierCompletions());
            RollbackNotes rollback = progress.rollback();
            if (!rollback.equals(RollbackNotes.NONE)) {
                mapping(
                        Key.ROLLBACK,
                        Map.of(
                                "allowUnmasked",
                                Value.of(rollback.allowsUnmasked()),
                                "compared",
                                Value.of(rollback.isCompared()),
                                "masked",
                                hosts(rollback.masked()),
                                "unmasked",
                                hosts(rollback.unmasked())));
            }
        }

        private static Value hosts(RollbackNotes.Hosts hosts) {
            return new Value.Mapping(
                    Map.of(
                            "count",
                            Value.of(hosts.count()),
                            "examples",
                            Value.ofTexts(hosts.examples())));
        }

        private void text(Key key, Optional<?> value) {
            value.ifPresent(each -> text(key, each.toString()));
        }

        private void text(Key key, String text) {
            if (!text.isEmpty()) {
                put(key, Value.of(text));
            }
        }

        private void texts(Key key, List<?> values) {
            if (!values.isEmpty()) {
                put(key, Value.ofTexts(values.stream().map(Object::toString).toList()));
            }
        }

        private void mapping(Key key, Map<String, Value> values) {
            if (!values.isEmpty()) {
                put(key, new Value.Mapping(values));
            }
        }

        private void number(Key key, OptionalInt value) {
            value.ifPresent(each -> put(key, Value.of(each)));
        }

        private void put(Key key, Value value) {
            entries.put(key.stored, value);
        }
    }
}
