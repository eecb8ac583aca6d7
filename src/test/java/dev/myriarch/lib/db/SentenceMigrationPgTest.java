package dev.myriarch.lib.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.myriarch.delivery.history.UndoReason;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.StatusCause;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.AnalysisJson;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.pg.RolloutNotesJson;
import dev.myriarch.fleet.agent.ConflictCause;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.TestRevisions;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.pg.GitopsStorePg;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.TestDatabase;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Migration 00081, on rows with each sentence, and on what 0.7.0 writes after it. */
class SentenceMigrationPgTest {
    private static final TestDatabase TEST = TestDatabase.create();
    private static final Migrations MIGRATIONS = new Migrations(TEST.url(), InstantSource.system());
    private static final AgentStorePg AGENTS = new AgentStorePg(TEST.database());
    private static final UUID ID = new UUID(0, 1);
    private static final String CARRIED =
            "it still has the change of rollout " + ID + ", which an operator";

    @AfterAll
    static void close() {
        TEST.close();
    }

    @BeforeEach
    void startBeforeTheMigration() {
        TEST.deleteRows(
                List.of("rollouts", "fleet_marks", "fleet_pins", "kv", "gitops_syncs", "agents"));
        MIGRATIONS.revertTo(80);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    OPERATOR_PAUSE | paused | true | false | paused
                    OPERATOR_PAUSE | paused | true | false | paused: looks wrong
                    OPERATOR_PAUSE | paused | true | false | paused; before that: 2 agents have failed
                    OPERATOR_PAUSE | paused | true | false | CARRIED rolled back
                    OPERATOR_PAUSE | paused | false | true | a is invalid; CARRIED paused: why
                    | paused | false | false | a is invalid; CARRIED paused: why
                    | paused | true | true | the log says; CARRIED paused: why
                    | paused | true | false | paused-host has failed
                    | failed | true | false | paused: a quoted log
                    DELETED_WHILE_PAUSED | superseded | true | false | the fleet was deleted or renamed in Git while the rollout was paused
                    | superseded | true | false | the fleet was deleted or renamed in Git
                    | aborted | true | false | aborted: the fleet was deleted or renamed in Git while the rollout was paused
                    """)
    void statusReasonGetsItsCause(
            @Nullable StatusCause cause,
            String status,
            boolean hasStarted,
            boolean isCarried,
            String text) {
        String reason = text.replace("CARRIED", CARRIED);
        Value.Mapping before =
                Value.ofTexts(isCarried ? Map.of("pauseCarriedFrom", ID.toString()) : Map.of());
        addRollout();
        run(
                "UPDATE rollouts SET status = ?, status_reason = ?, annotations = ?::jsonb, started_at = CASE WHEN ?::boolean THEN now() END",
                status,
                reason,
                Json.write(before),
                String.valueOf(hasStarted));
        String readAt = text("SELECT updated_at FROM rollouts");

        migrate();

        RolloutNotes notes = RolloutNotesJson.read(before);
        assertThat(
                        RolloutNotesJson.read(
                                (Value.Mapping)
                                        Json.read(text("SELECT annotations FROM rollouts"))))
                .isEqualTo(cause == null ? notes : cause.addTo(notes, reason));
        assertThat(text("SELECT updated_at FROM rollouts").equals(readAt))
                .as("a write from before the migration still hits")
                .isEqualTo(cause != StatusCause.OPERATOR_PAUSE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    paused | paused | {} | {"pause": "paused"}
                    paused | paused: looks wrong | {} | {"pause": "paused: looks wrong"}
                    paused | paused: reworded | {"pause": "rolled back"} | {"pause": "rolled back"}
                    paused | paused-host has failed | {} | {}
                    target_failed | paused: a quoted log | {} | {}
                    """)
    void timelineEntryOfAnOperatorsPauseGetsItsDetails(
            String type, String text, String before, String after) {
        addRollout();
        run(
                "INSERT INTO rollout_events (rollout_id, at, type, severity, actor, text, details) SELECT id, now(), ?, 'info', 'user:1', ?, ?::jsonb FROM rollouts",
                type,
                text,
                before);

        migrate();

        assertThat(text("SELECT details FROM rollout_events")).isEqualTo(after);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    SILENT_LOSS | EXPORTS_FAIL | false | otlp: 12% of logs lost: neither sent, failed nor queued
                    NONE | EXPORTS_FAIL | false | otlp: 12% of logs dropped
                    NONE | NEW_WARNING | false | a quoted log: 1 lost: neither sent, failed nor queued
                    IN_ADVANCE | NEW_WARNING | true | expected from an earlier stage: new_warning
                    NONE | NEW_WARNING | false | expected from an earlier stage: a quoted log
                    """)
    void findingGetsItsTraitWhereverItIsStored(
            CheckFinding.Trait trait, FindingCode code, boolean isAccepted, String text) {
        CheckFinding open = finding(code, text);
        CheckFinding old =
                isAccepted
                        ? open.accepted(new CheckFinding.Acceptance("ada", Instant.EPOCH))
                        : open;
        CheckFinding other = finding(FindingCode.EXPORTS_FAIL, "other");
        addAnalysis(List.of(other, old), List.of());
        addMark(Map.of("finding", AnalysisJson.writeFinding(old)));
        run(
                "INSERT INTO kv (key, value, updated_at) VALUES ('rollout/accepted/f/c/1', convert_to(?, 'UTF8'), now()), ('binary', '\\xff00', now())",
                AnalysisJson.writeFinding(old));

        migrate();

        assertThat(analysis().findings()).containsExactly(other, old.with(trait));
        assertThat(
                        List.of(
                                text("SELECT mark ->> 'finding' FROM fleet_marks"),
                                text(
                                        "SELECT convert_from(value, 'UTF8') FROM kv WHERE key <> 'binary'")))
                .map(AnalysisJson::readFinding)
                .containsOnly(old.with(trait));
    }

    @Test
    void markWhoseFindingQuotesANulIsConverted() {
        CheckFinding old =
                finding(FindingCode.EXPORTS_FAIL, "\0 1 lost: neither sent, failed nor queued");
        addMark(Map.of("finding", AnalysisJson.writeFinding(old)));

        migrate();

        assertThat(AnalysisJson.readFinding(text("SELECT mark ->> 'finding' FROM fleet_marks")))
                .isEqualTo(old.with(CheckFinding.Trait.SILENT_LOSS));
    }

    @Test
    void doubtWithoutABaselineGetsItsFlag() {
        addAnalysis(
                List.of(),
                List.of(
                        "logs: there are no reports from before the change to compare with",
                        "logs: no changed agent had traffic for it",
                        "logs: otlp sent no logs before the change, so the declared factor cannot be measured"));

        migrate();

        assertThat(analysis().doubts())
                .map(Analysis.Doubt::lacksBaseline)
                .containsExactly(true, false, true);
    }

    @ParameterizedTest
    @CsvSource({
        "the collector on a to run for longer than the fault took to show, true",
        "a to be online again, ''"
    })
    void markThatWaitsForUptimeGetsItsFlag(String waitsFor, String flag) {
        addMark(Map.of("waitsFor", waitsFor, "finding", ""));

        migrate();

        assertThat(text("SELECT mark -> 'onlyUptime' FROM fleet_marks")).isEqualTo(flag);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    component_field_type | odd (sample agent s in fleet b) | odd | false | false
                    component_field_type | odd (rendered for the target version 1 of fleet b, sample agent s) | odd | true | false
                    component_field_type | odd (rendered for x) (sample agent s in fleet b) | odd (rendered for x) | false | false
                    component_field_type | a: takes a number as nanoseconds | a: takes a number as nanoseconds | false | true
                    template_error | a: takes a number as nanoseconds | a: takes a number as nanoseconds | false | false
                    """)
    void issueGetsItsContextAndFlag(
            String code,
            String message,
            String withoutSample,
            boolean isDerived,
            boolean isAccepted) {
        List<Value> issues =
                List.of(
                        new Issue(code, Issue.Severity.WARNING, message, "a.yaml", 1, 1, "", "")
                                .toValue(),
                        new Issue(code, Issue.Severity.WARNING, "other", "a.yaml", 1, 1, "", "")
                                .toValue());
        run("UPDATE gitops_status SET issues = ?::jsonb", Json.write(new Value.Sequence(issues)));
        run(
                "INSERT INTO gitops_syncs (at, revision, result, issues) SELECT now(), 'r', 'invalid', issues FROM gitops_status");

        migrate();

        assertThat(new GitopsStorePg(TEST.database()).status().issues())
                .extracting(
                        Issue::message,
                        each -> each.withoutSample().message(),
                        Issue::isDerived,
                        Issue::isAcceptedValue)
                .containsExactly(
                        tuple(message, withoutSample, isDerived, isAccepted),
                        tuple("other", "other", false, false));
        assertThat(text("SELECT issues FROM gitops_syncs"))
                .isEqualTo(text("SELECT issues FROM gitops_status"));
    }

    @Test
    void undoneCommitFollowsTheReasonWhicheverReleaseWritesIt() {
        addPin("undo of 0123456789ab: drops logs", "now()");

        migrate();

        assertThat(pin().undoneCommit()).contains("0123456789ab");
        Pin.Request undo = UndoReason.ofUndo("f".repeat(40), "ada", "why", false, Instant.EPOCH);
        for (Pin.Request request :
                List.of(undo, UndoReason.ofRevert("ada", undo.reason(), false, Instant.EPOCH))) {
            run("UPDATE fleet_pins SET reason = ?", request.reason());
            assertThat(pin().undoneCommit()).isEqualTo(request.undoneCommit());
        }
        assertThat(undo.reason()).isEqualTo("undo of ffffffffffff: why");
        assertThat(pin().reason()).isEqualTo("revert: undo of ffffffffffff: why");
    }

    @Test
    void revertOfAReleaseWithoutUndoGetsNoCommit() {
        addPin(
                "undo of 0123456789ab: typed",
                "(SELECT applied_at - interval '1 minute' FROM schema_migrations WHERE version = 74)");

        migrate();

        assertThat(pin().undoneCommit()).isEmpty();
        assertThat(pin().reason()).isEqualTo("revert: undo of 0123456789ab: typed");
    }

    @Test
    void conflictCauseFollowsTheReasonWhicheverReleaseWritesIt() {
        AgentId agent = addAgent();
        String record =
                "UPDATE agents SET conflict_at = now(), conflict_count = 1, conflict_reason = ?";
        run(record, "another credential claims this agent");

        migrate();

        assertThat(conflict(agent)).isEqualTo(new ConflictCause.AnotherCredential());
        run(record, "a second agent uses this host's credential");
        assertThat(conflict(agent)).isEqualTo(new ConflictCause.SecondAgent());
        for (ConflictCause cause :
                List.of(
                        new ConflictCause.Copy("two machines"),
                        new ConflictCause.AnotherCredential(),
                        new ConflictCause.SecondAgent())) {
            assertThat(AGENTS.recordConflict(agent, 1, cause, Instant.EPOCH)).isTrue();
            assertThat(conflict(agent)).isEqualTo(cause);
        }
    }

    @Test
    void ambiguousCollectorGetsItsFleets() {
        addAgent();
        run(
                "UPDATE agents SET assignment_error = 'fleets a and b both match, with the same priority 0'");

        migrate();

        assertThat(AGENTS.troubles(1, FleetScope.EVERYTHING).getFirst().tiedFleets())
                .containsExactly("a", "b");
    }

    private static void migrate() {
        MIGRATIONS.prepare(true);
    }

    private static void addRollout() {
        run(
                """
                INSERT INTO rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, policy, status, created_at, updated_at)
                VALUES (?::uuid, 'config', 'f', 'r1', 'r2', 'gitops', 'gitops', '{}', 'running', now(), now())
                """,
                ID.toString());
    }

    private static CheckFinding finding(FindingCode code, String text) {
        return CheckFinding.of(
                Subject.of(code, ""),
                CheckFinding.Severity.FAIL,
                text,
                new CheckFinding.Extent(0, Instant.EPOCH, 1, List.of()));
    }

    private static void addAnalysis(List<CheckFinding> findings, List<String> doubts) {
        Analysis begun = Analysis.begin(Instant.EPOCH, List.of());
        var analysis =
                new Analysis(
                        begun.schedule(),
                        begun.progress(),
                        begun.release(),
                        findings,
                        Set.of(),
                        doubts.stream()
                                .map(each -> new Analysis.Doubt(Optional.of("logs"), each))
                                .toList());
        addRollout();
        run("UPDATE rollouts SET analysis = ?::jsonb", Json.write(AnalysisJson.write(analysis)));
    }

    private static Analysis analysis() {
        return AnalysisJson.read(text("SELECT analysis FROM rollouts"));
    }

    private static void addMark(Map<String, String> fields) {
        run(
                "INSERT INTO fleet_marks (fleet, position, rollout_id, mark) VALUES ('f', 0, ?::uuid, ?::jsonb)",
                ID.toString(),
                StoredText.json(fields));
    }

    private static void addPin(String reason, String requestedAt) {
        run(
                """
                INSERT INTO fleet_pins (fleet, id, state, revision, reverted_revision, git_range, requested_by, reason, expedited,
                  requested_at, checked_revision, remaining, pinned_since, updated_at)
                VALUES ('f', ?::uuid, 'active', 'r1', 'r2', '', 'ada', ?, false, %s, 'r2', '[]', now(), now())
                """
                        .formatted(requestedAt),
                ID.toString(),
                reason);
    }

    private static Pin.Request pin() {
        return TestRevisions.store(TEST.database()).read().of("f").pin().orElseThrow().request();
    }

    private static AgentId addAgent() {
        migrate();
        var agent = new AgentId(ID);
        var description = new Description(Map.of(), Map.of(), Map.of(), Map.of(), 0);
        AgentReports.describe(
                AGENTS, agent, AgentKind.COLLECTOR, description, "none", Instant.EPOCH);
        MIGRATIONS.revertTo(80);
        return agent;
    }

    private static ConflictCause conflict(AgentId agent) {
        return AGENTS.find(agent).orElseThrow().upkeep().conflict().orElseThrow().cause();
    }

    private static void run(String sql, String... values) {
        TEST.database().update(sql, parameters -> List.of(values).forEach(parameters::text));
    }

    private static String text(String query) {
        return TEST.database()
                .one(
                        "SELECT COALESCE((%s)::text, '') AS found".formatted(query),
                        Jdbc.Binder.NONE,
                        row -> row.text("found"))
                .orElseThrow();
    }
}
