package dev.myriarch.delivery.temporary;

import static dev.myriarch.delivery.temporary.TemporaryChangeFixture.ADMIN;
import static dev.myriarch.delivery.temporary.TemporaryChangeFixture.AGENT;
import static dev.myriarch.delivery.temporary.TemporaryChangeFixture.ALL;
import static dev.myriarch.delivery.temporary.TemporaryChangeFixture.CONFIG;
import static dev.myriarch.delivery.temporary.TemporaryChangeFixture.DEBUG;
import static dev.myriarch.delivery.temporary.TemporaryChangeFixture.TAP;
import static dev.myriarch.delivery.temporary.TemporaryChangeFixture.request;
import static dev.myriarch.delivery.temporary.TemporaryChangeFixture.text;
import static dev.myriarch.lib.proto.RemoteConfigStatuses.RemoteConfigStatuses_APPLIED;
import static dev.myriarch.lib.proto.RemoteConfigStatuses.RemoteConfigStatuses_APPLYING;
import static dev.myriarch.lib.proto.RemoteConfigStatuses.RemoteConfigStatuses_FAILED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.temporary.TemporaryChange.Finish;
import dev.myriarch.delivery.temporary.TemporaryChange.Outcome;
import dev.myriarch.delivery.temporary.TemporaryChange.State;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.proto.AgentRemoteConfig;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Taps and debug logs, from the request to the removal, with a scripted supervisor. */
class TemporaryChangesPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Principal OPERATOR =
            new Principal("user:2", "Operator", Rights.everywhere(Role.OPERATOR));

    private final TemporaryChangeFixture server = new TemporaryChangeFixture(DATABASE);

    @AfterEach
    void close() {
        server.close();
    }

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    @Test
    void eachProbeAndTheOperatorRoleNeedTheirOwnField() {
        server.commit("{}", "{}");
        assertThat(reason(ADMIN, TAP)).contains("spec.temporaryChanges.tap: true");

        server.commit("{tap: true}", "{}");
        assertThat(server.obstacle(ADMIN, TAP)).isEmpty();
        assertThat(reason(ADMIN, new Probe.Tap("logs/app", true))).contains("tapBeforeProcessors");
        assertThat(reason(ADMIN, DEBUG)).contains("debugLog");
        assertThat(reason(OPERATOR, TAP)).contains("administrators only");

        server.commit("{tap: true, role: operator}", "{}");
        assertThat(server.obstacle(OPERATOR, TAP)).isEmpty();
    }

    @Test
    void onlyAnAdministratorSeesDataBeforeARequiredProcessor() {
        Probe before = new Probe.Tap("logs/app", true);
        server.requireProcessor("logs");
        for (Probe probe : List.of(TAP, before, DEBUG)) {
            assertThat(reason(OPERATOR, probe)).contains("redaction, which boundary team requires");
            assertThat(server.obstacle(ADMIN, probe)).isEmpty();
        }

        server.requireProcessor("traces");
        assertThat(server.obstacle(OPERATOR, TAP)).isEmpty();
        assertThat(server.obstacle(OPERATOR, before)).isEmpty();
    }

    @Test
    void readOnlyAndOldCollectorsAreRejected() {
        server.redescribe("0.148.0", AgentMessages.SUPERVISOR);
        assertThat(reason(ADMIN, DEBUG)).isEqualTo("this needs collector 0.149.0 or newer");

        long reportsStatusAndConfig = 0x5;
        server.redescribe("0.164.0", reportsStatusAndConfig);
        assertThat(reason(ADMIN, DEBUG)).endsWith("the agent's kind is read_only_collector");
    }

    @Test
    void aTapIsNoDriftAndLeavesItsCredentialInNoOtherTable() {
        Agent before = server.agent();
        TemporaryChange change = server.start(TAP);
        AgentRemoteConfig offer = server.poll().orElseThrow();
        server.apply(offer);

        String token = text(offer).replaceFirst("(?s).*Bearer ([\\w-]+).*", "$1");
        assertThat(server.reports.authenticate(token))
                .map(TemporaryChange::id)
                .contains(change.id());
        assertThat(server.stored(change).progress().state()).isEqualTo(State.ACTIVE);
        Agent during = server.agent();
        assertThat(during.upkeep().temporaryChange()).contains(change.id());
        assertThat(during.assignment()).isEqualTo(before.assignment());
        assertThat(during.assignment().sync()).isEqualTo("in_sync");
        assertThat(during.reported().proof()).isPresent().isEqualTo(before.reported().proof());
        assertThat(during.reported().effectiveConfig())
                .isEqualTo(before.reported().effectiveConfig());
        assertThat(server.harness.rows()).noneMatch(row -> row.contains(token));
        assertThat(reason(ADMIN, DEBUG)).contains("another tap or debug log");

        server.after(MINUTE);
        assertRemoves(change);
        assertThat(server.reports.authenticate(token)).isEmpty();
        assertThat(server.reports.store().config(change.id())).isEmpty();
        assertThat(server.harness.audited())
                .map(AuditEvent::action)
                .containsSubsequence("temporary_change.start", "temporary_change.finish");
    }

    @Test
    void recordsStopAtTheLimitAndAreDeletedAMinuteLater() {
        TemporaryChange change = server.activate(TAP);
        add(change, 2, "text");
        add(change, 2, "text");

        assertThat(records(change)).map(SampledRecord.Numbered::sequence).containsExactly(1, 2, 3);
        assertThat(outcome(change)).isEqualTo(Outcome.LIMIT);
        server.after(MINUTE.minusSeconds(1));
        assertThat(records(change)).hasSize(3);
        server.after(Duration.ofSeconds(1));
        assertThat(records(change)).isEmpty();
    }

    @Test
    void recordsStopAtTheLimitOfBytesAndAtTheDeadlineWithoutALeader() {
        TemporaryChange large = server.activate(TAP);
        add(large, 3, "x".repeat(TemporaryChange.MAX_BYTES / 2));
        assertThat(records(large)).hasSize(1);
        assertThat(outcome(large)).isEqualTo(Outcome.LIMIT);
        server.after(Duration.ZERO);
        assertRemoves(large);

        TemporaryChange late = server.activate(TAP);
        server.harness.clock.advance(MINUTE);
        add(late, 1, "text");
        assertThat(records(late)).isEmpty();
    }

    @Test
    void recordsAndCredentialsAreNotInTheWriteAheadLog() {
        assertThat(
                        DATABASE.database()
                                .list(
                                        "SELECT relname FROM pg_class WHERE relkind = 'r' AND relpersistence = 'u'",
                                        Jdbc.Binder.NONE,
                                        row -> row.text("relname")))
                .contains("temporary_change_configs", "temporary_change_records");
    }

    @Test
    void onlyTheRequesterReadsAndWithdrawingThePermissionDeletesTheRecords() {
        TemporaryChange change = server.activate(DEBUG);
        add(change, 1, "text");
        Principal other = new Principal("user:3", "Other", ADMIN.rights());
        Principal demoted = new Principal(ADMIN.reference(), "Admin", OPERATOR.rights());

        server.changes.requireReader(change, server.agent(), ADMIN);
        assertThatThrownBy(() -> server.changes.requireReader(change, server.agent(), other))
                .hasMessageContaining("only Admin");
        assertThatThrownBy(() -> server.changes.requireReader(change, server.agent(), demoted))
                .hasMessageContaining("administrators only");

        server.commit("{tap: true}", "{}");
        server.after(Duration.ZERO);
        assertThat(outcome(change)).isEqualTo(Outcome.NOT_ALLOWED);
        assertThat(records(change)).isEmpty();
        assertRemoves(change);
    }

    @Test
    void aFreezeForbidsTheStartAndDelaysTheRemovalButNotTheEnd() {
        server.commit(ALL, freeze(1, 5));
        assertThat(reason(ADMIN, DEBUG)).contains("at the end, the freeze sale");

        server.commit(ALL, "{}");
        TemporaryChange change = server.activate(DEBUG);
        server.commit(ALL, freeze(0, 5));
        server.after(MINUTE);
        assertThat(outcome(change)).isEqualTo(Outcome.TIME);
        assertThat(server.changes.end(change, server.agent(), ADMIN, true).host().waitsFor())
                .contains("the freeze sale forbids restarts");
        assertThat(server.poll()).isEmpty();

        server.after(Duration.ofMinutes(4));
        assertRemoves(change);
    }

    @Test
    void aBacklogDelaysBothRestartsUnlessAUserForcesThem() {
        server.history = flow(new ComponentFigures(0, 0, 0, 0, 900, 1000));
        assertThat(reason(ADMIN, DEBUG)).contains("a restart would lose 900");

        TemporaryChange change = server.changes.start(server.agent(), ADMIN, request(DEBUG, true));
        server.apply(server.poll().orElseThrow());
        assertThat(server.changes.end(change, server.agent(), ADMIN, false).host().waitsFor())
                .contains("a restart would lose 900");
        assertThat(server.poll()).isEmpty();

        assertThat(server.changes.end(change, server.agent(), ADMIN, true).host().waitsFor())
                .isEmpty();
        assertRemoves(change);
    }

    @Test
    void theSampleIsSpreadOverTheDurationByTheMeasuredRate() {
        server.history = flow(new ComponentFigures(0, 0, 10, 0, 0, 1000));

        assertThat(server.start(TAP).terms().oneIn()).as("600 records for 3").isEqualTo(200);
        assertThat(text(server.poll().orElseThrow())).contains("0147ae14");
    }

    @Test
    void aFailedTemporaryConfigurationIsRemovedAtOnceAndMarksNothingAsFailed() {
        TemporaryChange change = server.start(TAP);
        AgentRemoteConfig offer = server.poll().orElseThrow();
        server.commit(ALL, freeze(0, 5));

        AgentRemoteConfig next =
                server.report(offer, RemoteConfigStatuses_FAILED, "no such file").orElseThrow();

        assertThat(text(next)).isEqualTo(CONFIG);
        assertThat(finish(change).outcome()).isEqualTo(Outcome.FAILED);
        assertThat(finish(change).message()).endsWith(": no such file");
        assertThat(server.agent().assignment().failed()).isEmpty();
        assertThat(server.harness.eventTypes(AGENT)).doesNotContain("config_failed");
    }

    @Test
    void itStaysOnTheHostUntilTheRolloutThatReplacesItIsApplied() {
        TemporaryChange change = server.activate(DEBUG);

        server.harness.desire(AGENT, server.harness.render("receivers: {}"));
        AgentRemoteConfig next = server.poll().orElseThrow();
        assertThat(text(next)).isEqualTo("receivers: {}");
        server.report(next, RemoteConfigStatuses_APPLYING, "");
        assertThat(outcome(change)).isEqualTo(Outcome.SUPERSEDED);
        server.after(Duration.ZERO);
        assertThat(server.stored(change).host().removalStartedAt()).isEmpty();
        assertThat(server.agent().upkeep().temporaryChange()).contains(change.id());

        assertThat(server.report(next, RemoteConfigStatuses_APPLIED, "")).isEmpty();
        assertThat(server.agent().upkeep().temporaryChange()).isEmpty();
    }

    /** A supervisor reports the configuration that it has restored only after its apply timeout. */
    @Test
    void itIsRemovedIfTheSupervisorRollsBackToItWithoutAStatus() {
        TemporaryChange change = server.activate(DEBUG);
        server.commit(ALL, freeze(0, 5));
        server.harness.desire(AGENT, server.harness.render("receivers: {}"));
        AgentRemoteConfig crashing = server.poll().orElseThrow();
        server.report(crashing, RemoteConfigStatuses_APPLYING, "");

        Optional<AgentRemoteConfig> next =
                server.report(crashing, RemoteConfigStatuses_FAILED, "address in use");

        assertThat(next).map(TemporaryChangeFixture::text).contains(CONFIG);
        assertThat(server.agent().upkeep().temporaryChange()).contains(change.id());
        server.apply(next.orElseThrow());
        assertThat(server.agent().upkeep().temporaryChange()).isEmpty();
        assertThat(server.agent().assignment().sync()).isEqualTo("failed");
    }

    @Test
    void aRemovalThatTheSupervisorsRollbackOverwritesIsRepeatedAtOnce() {
        server.start(DEBUG);
        AgentRemoteConfig temporary = server.poll().orElseThrow();
        server.apply(temporary);
        server.harness.desire(AGENT, server.harness.render("receivers: {}"));
        AgentRemoteConfig crashing = server.poll().orElseThrow();
        AgentRemoteConfig base =
                server.report(crashing, RemoteConfigStatuses_FAILED, "address in use")
                        .orElseThrow();

        assertThat(server.report(temporary, RemoteConfigStatuses_APPLIED, "")).contains(base);
        assertThat(server.poll()).isEmpty();
    }

    @Test
    void aRemovalThatFailsOrIsNeverConfirmedIsRepeated() {
        TemporaryChange change = server.activate(DEBUG);
        server.after(MINUTE);
        AgentRemoteConfig base = server.poll().orElseThrow();
        server.report(base, RemoteConfigStatuses_APPLYING, "");
        server.report(base, RemoteConfigStatuses_FAILED, "address in use");
        server.after(MINUTE);
        assertThat(server.poll()).contains(base);

        server.report(base, RemoteConfigStatuses_APPLYING, "");
        server.after(MINUTE);
        assertThat(server.poll()).isEmpty();
        server.after(MINUTE);
        assertRemoves(change);
    }

    @Test
    void itStaysVisibleAndIsRemovedIfARolloutsConfigurationFailsItsValidation() {
        TemporaryChange change = server.activate(DEBUG);
        server.harness.desire(AGENT, server.harness.render("receivers: {}"));
        AgentRemoteConfig invalid = server.poll().orElseThrow();

        Optional<AgentRemoteConfig> next =
                server.report(invalid, RemoteConfigStatuses_FAILED, "validation failed");

        assertThat(outcome(change)).isEqualTo(Outcome.SUPERSEDED);
        assertThat(server.agent().upkeep().temporaryChange()).contains(change.id());
        assertThat(next).map(TemporaryChangeFixture::text).contains(CONFIG);
        server.apply(next.orElseThrow());
        assertThat(server.agent().upkeep().temporaryChange()).isEmpty();
        assertThat(server.agent().assignment().sync()).isEqualTo("failed");
    }

    @Test
    void afterAnOutageTheRemovalWaitsForAReportOfTheQueues() {
        server.commit(ALL + ", selfTelemetry: {enabled: true}", "{}");
        TemporaryChange change = server.activate(TAP);
        ComponentFigures empty = new ComponentFigures(0, 0, 10, 0, 0, 1000);
        server.history = flow(empty);
        server.harness.clock.advance(Duration.ofMinutes(10));
        update(
                "UPDATE agents SET long_gap_ended_at = '%s'"
                        .formatted(server.harness.clock.instant()));

        server.after(Duration.ofSeconds(2));
        assertThat(server.stored(change).host().waitsFor()).contains("has yet to report");
        assertThat(server.poll()).isEmpty();

        server.history = flow(empty);
        server.after(Duration.ZERO);
        assertRemoves(change);
    }

    @Test
    void aShortTapFailsOnlyIfTheAgentNeverStartedIt() {
        TemporaryChange unheard = server.start(TAP);
        server.after(MINUTE);
        assertThat(outcome(unheard)).isEqualTo(Outcome.FAILED);

        TemporaryChange quiet = server.start(TAP);
        server.report(server.poll().orElseThrow(), RemoteConfigStatuses_APPLYING, "");
        server.after(MINUTE);
        assertThat(outcome(quiet)).isEqualTo(Outcome.TIME);
    }

    @Test
    void aBranchThatOutlivesItsChangeIsDrift() {
        Agent before = server.agent();
        TemporaryChange change = server.start(TAP);
        AgentRemoteConfig temporary = server.poll().orElseThrow();
        server.apply(temporary);
        server.after(MINUTE);
        assertRemoves(change);

        server.runs(temporary);
        assertThat(server.agent().reported().proof()).isEqualTo(before.reported().proof());

        server.after(MINUTE);
        server.runs(temporary);
        assertThat(server.agent().reported().proof())
                .map(ConfigProof::result)
                .contains(ConfigProof.Result.DIFFERS);
    }

    @Test
    void onlyTheRequesterReadsTheRecordsThroughASecondReplica() {
        TemporaryChange change = server.activate(TAP);
        add(change, 2, "text");
        TemporaryChanges second = server.replica();
        TemporaryChange found = second.store().find(change.id()).orElseThrow();
        Principal other = new Principal("user:3", "Other", ADMIN.rights());

        second.requireReader(found, server.agent(), ADMIN);
        assertThatThrownBy(() -> second.requireReader(found, server.agent(), other))
                .hasMessageContaining("only Admin");
        assertThat(second.store().records(change.id(), 0, 100, Integer.MAX_VALUE))
                .map(each -> each.record().record().at("body"))
                .containsExactly(Value.of("text"), Value.of("text"));

        assertThat(second.end(found, server.agent(), ADMIN, false).isCollecting()).isFalse();
        assertThat(records(change)).isEmpty();
        assertRemoves(change);
    }

    @Test
    void aNewLeaderEndsADebugLogOnTime() {
        TemporaryChange change = server.activate(DEBUG);
        add(change, 1, "text");
        server.after(MINUTE.minusSeconds(2));
        TemporaryChanges leader = server.replica();

        server.harness.clock.advance(Duration.ofSeconds(1));
        leader.reconcile();
        assertThat(server.poll()).isEmpty();

        server.harness.clock.advance(Duration.ofSeconds(1));
        leader.reconcile();
        assertThat(outcome(change)).isEqualTo(Outcome.TIME);
        assertRemoves(change);

        server.harness.clock.advance(MINUTE);
        leader.reconcile();
        assertThat(records(change)).isEmpty();
    }

    @Test
    void anOfferThatArrivesAfterTheEndIsRemovedToo() {
        TemporaryChange change = server.start(DEBUG);
        AgentRemoteConfig offer = server.poll().orElseThrow();
        assertThat(server.changes.end(change, server.agent(), ADMIN, false).occupiesAgent())
                .isFalse();

        server.apply(offer);
        server.after(Duration.ZERO);

        assertRemoves(change);
    }

    @Test
    void nothingStartsOrIsRemovedWhileAllChangesAreStopped() {
        server.harness.readOnly = true;
        assertThat(reason(ADMIN, TAP)).contains("stopped all changes (incident)");

        server.harness.readOnly = false;
        TemporaryChange change = server.activate(TAP);
        server.harness.readOnly = true;
        server.after(MINUTE);
        assertThat(server.poll()).isEmpty();

        server.harness.readOnly = false;
        server.after(Duration.ZERO);
        assertRemoves(change);
    }

    @Test
    void theNumberOfChangesIsLimited() {
        for (int count = 0; count < TemporaryChangePlanner.MAX_CONCURRENT; count++) {
            TemporaryChange change = server.start(TAP);
            add(change, 3, "text");
        }

        assertThatThrownBy(() -> server.start(TAP)).hasMessageContaining("which is its limit");
        server.after(MINUTE);
        assertThat(server.obstacle(ADMIN, TAP)).isEmpty();
    }

    private static void update(String sql) {
        assertThat(DATABASE.database().update(sql, Jdbc.Binder.NONE)).isEqualTo(1);
    }

    private void assertRemoves(TemporaryChange change) {
        AgentRemoteConfig offer = server.poll().orElseThrow();
        assertThat(text(offer)).isEqualTo(CONFIG);
        server.apply(offer);
        assertThat(server.stored(change).host().isPresent()).isFalse();
        assertThat(server.agent().upkeep().temporaryChange()).isEmpty();
        assertThat(server.agent().assignment().sync()).isEqualTo("in_sync");
        assertThat(server.poll()).isEmpty();
    }

    private String reason(Principal caller, Probe probe) {
        return server.obstacle(caller, probe).orElseThrow().reason();
    }

    private Finish finish(TemporaryChange change) {
        return server.stored(change).progress().finish().orElseThrow();
    }

    private Outcome outcome(TemporaryChange change) {
        return finish(change).outcome();
    }

    private void add(TemporaryChange change, int count, String body) {
        Value none = Value.emptyMapping();
        SampledRecord record =
                new SampledRecord(none, none, Value.ofTexts(Map.of("body", body)), 1, 1);
        server.reports.add(
                change.id(), Collections.nCopies(count, record), server.harness.clock.instant());
    }

    private List<SampledRecord.Numbered> records(TemporaryChange change) {
        return server.reports.store().records(change.id(), 0, 100, Integer.MAX_VALUE);
    }

    /** A policy with a freeze between these minutes from the start of the current one. */
    private String freeze(int from, int to) {
        LocalDateTime now =
                LocalDateTime.ofInstant(server.harness.clock.instant(), ZoneOffset.UTC)
                        .truncatedTo(ChronoUnit.MINUTES);
        return "{freezes: [{name: sale, from: \"%s\", to: \"%s\"}]}"
                .formatted(now.plusMinutes(from), now.plusMinutes(to));
    }

    private List<FlowSample> flow(ComponentFigures exporter) {
        Instant now = server.harness.clock.instant();
        ComponentSignal key =
                new ComponentSignal(
                        new ComponentRef(FlowComponentKind.EXPORTER, "otlp_http/backend"),
                        FlowSignal.LOGS);
        return List.of(
                new FlowSample(
                        now.minusSeconds(600),
                        now.minusSeconds(30),
                        now,
                        new FlowFigures(Map.of(key, exporter), 0, 0)));
    }
}
