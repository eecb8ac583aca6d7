package dev.myriarch.fleet.gitops.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.fleet.gitops.model.AffectedAgents;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.lib.db.Jdbc;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The fleet {@code f} has all nine collectors and requires its approval; {@code g} has none. */
final class MoveApprovalPgTest {
    private static final String GUARDED =
            "blueprint: b\nrequireMoveApproval: true\nselector: {matchExpressions: [{key: labels.tier, operator: DoesNotExist}]}";

    private final InventoryLab lab = new InventoryLab(10);

    @BeforeEach
    void guard() throws InterruptedException {
        lab.put("Fleet", "f", GUARDED);
        lab.put(
                "Fleet",
                "g",
                "blueprint: b\npriority: -1\nselector: {matchAttributes: {labels.tier: g}}");
        assertThat(lab.sync()).isInstanceOf(SyncOutcome.Applied.class);
    }

    @AfterEach
    void close() {
        lab.close();
    }

    private SyncOutcome.HeldBack held() throws InterruptedException {
        SyncOutcome outcome = lab.sync();
        assertThat(outcome).isInstanceOf(SyncOutcome.HeldBack.class);
        return (SyncOutcome.HeldBack) outcome;
    }

    private boolean approve(String revision, String fleet) {
        return lab.store
                .approveMoves(revision, fleet, new AgentMoves.Approver("token", Instant.EPOCH))
                .isPresent();
    }

    private void label(String tier) {
        lab.inventory("hosts", List.of(InventoryLab.entry(1, "labels: {tier: " + tier + "}")));
    }

    @Test
    void moveByLabelWaitsForTheFleetThatLosesTheAgent() throws InterruptedException {
        label("g");
        SyncOutcome.HeldBack held = held();
        assertThat(held.reason().message()).startsWith("the revision takes 1 of 9 agents from f:");
        assertThat(lab.store.confirm(held.revision(), Instant.EPOCH)).isFalse();
        assertThat(approve(held.revision(), "g")).isFalse();
        assertThat(lab.sync()).isInstanceOf(SyncOutcome.Unchanged.class);

        assertThat(approve(held.revision(), "f")).isTrue();
        assertThat(approve(held.revision(), "f")).isFalse();
        assertThat(lab.sync()).isInstanceOf(SyncOutcome.Applied.class);
        assertThat(lab.store.moves(held.revision()).approvals())
                .singleElement()
                .matches(each -> each.given().isPresent());
    }

    @Test
    void losingAnAgentToNoFleetOrToAHigherPriorityIsHeldToo() throws InterruptedException {
        label("none");
        assertThat(held().reason().message()).contains("takes 1 of 9 agents from f");

        lab.inventory("hosts", List.of());
        lab.put("Fleet", "g", "blueprint: b\npriority: 1");
        assertThat(held().reason().message()).contains("takes 9 of 9 agents from f");
    }

    @Test
    void settingOfTheActiveRevisionCountsAndItsRemovalNeedsApproval() throws InterruptedException {
        lab.put("Fleet", "f", GUARDED.replace("true", "false"));
        assertThat(held().reason().message()).contains("removes requireMoveApproval from f");

        label("g");
        assertThat(held().reason().message())
                .contains("takes 1 of 9 agents from f and removes its requireMoveApproval");

        lab.remove("Fleet", "f");
        lab.put("Fleet", "g", "blueprint: b");
        assertThat(held().reason().message())
                .contains("takes 9 of 9 agents from f and deletes the fleet");
    }

    @Test
    void approvalIsForOneRevisionAndIsNotUsedAgain() throws InterruptedException {
        label("g");
        String first = held().revision();
        assertThat(approve(first, "f")).isTrue();

        label("none");
        held();
        assertThat(approve(first, "f")).isFalse();

        label("g");
        assertThat(held().revision()).isEqualTo(first);
    }

    @Test
    void confirmationAndApprovalAreBothNeededAndSurviveALeaderChange() throws InterruptedException {
        lab.inventory("hosts", InventoryLab.entries(1, 8));
        String revision = held().revision();
        assertThat(lab.store.status().issues())
                .filteredOn(Issue::isError)
                .extracting(Issue::code)
                .containsExactly("confirmation_needed", "move_approval_needed");

        assertThat(approve(revision, "f")).isTrue();
        lab.beginTerm();
        assertThat(held().reason().code()).isEqualTo("confirmation_needed");

        assertThat(lab.store.confirm(revision, Instant.EPOCH)).isTrue();
        assertThat(lab.sync()).isInstanceOf(SyncOutcome.Applied.class);
    }

    @Test
    void confirmationDoesNotReplaceTheApproval() throws InterruptedException {
        lab.inventory("hosts", InventoryLab.entries(1, 8));
        assertThat(lab.store.confirm(held().revision(), Instant.EPOCH)).isTrue();

        assertThat(held().reason().code()).isEqualTo("move_approval_needed");
        assertThat(lab.sync()).isInstanceOf(SyncOutcome.Unchanged.class);
    }

    @Test
    void approvalDoesNotCoverAgentsThatJoinedTheFleetSince() throws InterruptedException {
        execute(
                "UPDATE agents SET fleet_name = NULL WHERE id = (SELECT id FROM agents WHERE fleet_name = 'f' LIMIT 1)");
        lab.put("Fleet", "g", "blueprint: b\npriority: 1");
        String revision = held().revision();
        assertThat(lab.store.moves(revision).pending().getFirst().change()).contains("8 of 8");
        assertThat(approve(revision, "f")).isTrue();
        lab.store.confirm(revision, Instant.EPOCH);

        lab.assignment.reassignAffected(new AffectedAgents.All());
        assertThat(held().reason().message()).contains("takes 9 of 9 agents from f");

        assertThat(approve(revision, "f")).isTrue();
        assertThat(lab.sync()).isInstanceOf(SyncOutcome.Applied.class);
    }

    @Test
    void approvalCoversFewerAgentsButNoNewDestination() {
        AgentMoves approved =
                moves(0, Map.of("g", 2L))
                        .approved("f", new AgentMoves.Approver("token", Instant.EPOCH));

        assertThat(moves(0, Map.of("g", 1L)).keeping(approved).pending()).isEmpty();
        assertThat(moves(0, Map.of("h", 1L)).keeping(approved).pending()).hasSize(1);
        assertThat(moves(1, Map.of("g", 1L)).keeping(approved).pending()).hasSize(1);
    }

    private static AgentMoves moves(long lost, Map<String, Long> takenBy) {
        return new AgentMoves(
                List.of(new FleetLosses.Departures("f", 9, lost, takenBy)),
                List.of(new AgentMoves.Approval("f", "takes agents", Optional.empty())),
                AgentMoves.Removals.NONE);
    }

    @Test
    void approvalAppliesARevisionWhoseHoldMetADatabaseError() throws InterruptedException {
        execute(
                "ALTER TABLE gitops_syncs ADD CONSTRAINT fault CHECK (affected_objects IS NULL) NOT VALID");
        label("g");
        assertThatThrownBy(lab::sync).isInstanceOf(RuntimeException.class);
        execute("ALTER TABLE gitops_syncs DROP CONSTRAINT fault");

        assertThat(approve(lab.store.status().held().orElseThrow(), "f")).isTrue();
        assertThat(lab.sync()).isInstanceOf(SyncOutcome.Applied.class);
    }

    private void execute(String statement) {
        lab.test.database().update(statement, Jdbc.Binder.NONE);
    }

    @Test
    void changeThatMovesNoAgentIsApplied() throws InterruptedException {
        lab.put("Fleet", "f", GUARDED + "\npriority: 5\nparameters: {address: 'localhost:2'}");
        assertThat(lab.sync()).isInstanceOf(SyncOutcome.Applied.class);
    }
}
