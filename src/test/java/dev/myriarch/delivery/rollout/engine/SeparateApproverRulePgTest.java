package dev.myriarch.delivery.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.AuthorAliases;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.decision.EngineEvent.Requested;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may approve a commit where the policy wants another person than its author. */
class SeparateApproverRulePgTest {
    private final FleetInDatabase fleet =
            new FleetInDatabase(
                    """
                    waves: [{name: all, percent: 100, requireApproval: true}]
                    approval: {differentPerson: true}
                    """);

    @BeforeEach
    void connect() {
        fleet.activate("r1", "extensions: {}\n");
        fleet.connect(1, Map.of());
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    private void commitBy(Optional<String> author) {
        commitBy(author, "r2", "pprof");
    }

    private void commitBy(Optional<String> author, String revision, String extension) {
        fleet.clock().advance(Duration.ofMinutes(1));
        fleet.author(author);
        fleet.activate(revision, "extensions: {" + extension + ": {}}\n");
        fleet.run();
    }

    private Rollout approve(Optional<String> email) {
        Person person = new Person("user:1", email);
        return fleet.replica()
                .act(
                        fleet.rollout().id(),
                        new Requested(OperatorAction.APPROVE, person, ""),
                        ActionPrecondition.NONE);
    }

    private void isRefused(Optional<String> email, String why) {
        assertThatThrownBy(() -> approve(email))
                .isInstanceOfSatisfying(
                        MyriarchException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.PRECONDITION_FAILED))
                .hasMessageContaining(why);
        assertThat(fleet.rollout().state().status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
    }

    @Test
    void theAuthorCannotApproveAndAnotherPersonCan() {
        commitBy(Optional.of("Ada@example.com"));
        isRefused(Optional.of("ada@EXAMPLE.com"), "you wrote the commit");
        isRefused(Optional.empty(), "signed in without a verified email address");
        assertThat(approve(Optional.of("eve@example.com")).state().status())
                .isEqualTo(RolloutStatus.RUNNING);
    }

    /** The rollout of the newer commit brings the older one as well. */
    @Test
    void theAuthorOfAnOvertakenCommitCannotApproveTheNextOne() {
        commitBy(Optional.of("ada@example.com"));
        commitBy(Optional.of("bob@example.com"), "r3", "zpages");
        isRefused(Optional.of("ada@example.com"), "you wrote the commit, or one synced with it");
        isRefused(Optional.of("bob@example.com"), "you wrote the commit, or one synced with it");
        approve(Optional.of("eve@example.com"));

        fleet.run();
        fleet.applied(1);
        fleet.clock().advance(Duration.ofMinutes(30));
        fleet.run();
        // It is over, so its authors may approve what comes now.
        commitBy(Optional.of("bob@example.com"), "r4", "health_check");
        assertThat(approve(Optional.of("ada@example.com")).state().status())
                .isEqualTo(RolloutStatus.RUNNING);
    }

    @Test
    void nobodyCanApproveACommitOfAnUnknownAuthor() {
        commitBy(Optional.empty());
        isRefused(Optional.of("eve@example.com"), "has no email address");
    }

    @Test
    void aNoReplyAuthorIsUnknownUntilTheAddressHasAnAlias() {
        commitBy(Optional.of("1+Ada@users.noreply.github.com"));
        isRefused(Optional.of("ada@example.com"), "no-reply address at users.noreply.github.com");
        isRefused(Optional.of("eve@example.com"), "rollouts.authorAliases");
        commitBy(Optional.of("bob@example.com"), "r3", "zpages");
        isRefused(
                Optional.of("eve@example.com"),
                "a commit since the fleet's last completed rollout");

        AuthorAliases aliases =
                AuthorAliases.of(
                        Map.of(
                                "Ada@example.com",
                                List.of("1+ada@users.noreply.github.com", "ada@home.example")));

        assertThat(refusal(aliases, "ada@example.com")).get().asString().contains("you wrote");
        assertThat(refusal(aliases, "ada@home.example")).get().asString().contains("you wrote");
        assertThat(refusal(aliases, "eve@example.com")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1+mallory@users.noreply.github.com"})
    void anAbortEndsTheBlockByAnUnknownAuthor(String unknown) {
        commitBy(Optional.of(unknown));
        commitBy(Optional.of("bob@example.com"), "r3", "zpages");
        isRefused(Optional.of("eve@example.com"), "abort the rollout and commit again");

        abort();
        commitBy(Optional.of("ada@example.com"), "r4", "health_check");

        isRefused(Optional.of("ada@example.com"), "you wrote the commit");
        assertThat(approve(Optional.of("eve@example.com")).state().status())
                .isEqualTo(RolloutStatus.RUNNING);
    }

    @Test
    void theKnownAuthorsOfAnAbortedRolloutStillCount() {
        commitBy(Optional.of("1+mallory@users.noreply.github.com\nbob@example.com"));
        abort();
        commitBy(Optional.of("ada@example.com"), "r3", "zpages");

        isRefused(Optional.of("bob@example.com"), "you wrote the commit");
    }

    private void abort() {
        Rollout aborted =
                fleet.replica()
                        .act(
                                fleet.rollout().id(),
                                new Requested(
                                        OperatorAction.ABORT,
                                        new Person("user:2", Optional.empty()),
                                        "unknown author"),
                                ActionPrecondition.NONE);
        assertThat(aborted.state().status()).isEqualTo(RolloutStatus.ABORTED);
    }

    @Test
    void aBotIsNoPersonAndAnApproverNeedsAnAddressOfTheirOwn() {
        commitBy(Optional.of("29139614+renovate[bot]@users.noreply.github.com\nada@example.com"));
        isRefused(Optional.of("ada@example.com"), "you wrote");
        isRefused(Optional.of("ada@noreply.git.example.com"), "signed in with a no-reply address");
        assertThat(approve(Optional.of("eve@example.com")).state().status())
                .isEqualTo(RolloutStatus.RUNNING);
    }

    private Optional<String> refusal(AuthorAliases aliases, String approver) {
        RolloutView.Surroundings around =
                new RolloutView.Surroundings(
                        ServerAvailability.uninterrupted(RolloutLab.GRACE),
                        true,
                        false,
                        Instant.EPOCH,
                        false,
                        false,
                        aliases);
        return SeparateApproverRule.refusal(
                RolloutView.of(fleet.rollout(), List.of(), around),
                new Person("user:1", Optional.of(approver)));
    }

    /** As that of a folder, which was read between two commits. */
    @Test
    void nobodyCanApproveWhatCameWithARevisionThatIsNoCommit() {
        commitBy(Optional.of("ada@example.com"));
        fleet.clock().advance(Duration.ofMinutes(1));
        fleet.activate("folder", "extensions: {zpages: {}}\n");
        assertThat(
                        fleet.database()
                                .update(
                                        "DELETE FROM gitops_commits WHERE revision = 'folder'",
                                        Jdbc.Binder.NONE))
                .isOne();
        commitBy(Optional.of("bob@example.com"), "r4", "health_check");
        isRefused(Optional.of("eve@example.com"), "the author is unknown");
    }

    @Test
    void whoeverChoseAVersionCannotApproveIt() {
        commitBy(Optional.empty());
        assertThat(refusalOfChoice("user:1", "user:1")).isPresent();
        assertThat(refusalOfChoice("user:1", "user:2")).isEmpty();
        assertThat(refusalOfChoice("user:1", "token:2")).get().asString().contains("sign in");
        assertThat(refusalOfChoice("token:2", "user:1")).get().asString().contains("with a token");
    }

    private Optional<String> refusalOfChoice(String chosenBy, String approver) {
        Rollout commit = fleet.rollout();
        Rollout choice =
                new Rollout(
                        commit.id(),
                        commit.change(),
                        new Rollout.Request(
                                RolloutPurpose.CHANGE,
                                RolloutOrigin.UI,
                                chosenBy,
                                "",
                                commit.request().createdAt()),
                        commit.policy(),
                        commit.notes(),
                        commit.state(),
                        commit.waves());
        RolloutView view =
                RolloutView.of(choice, List.of(), RolloutView.Surroundings.calm(RolloutLab.GRACE));
        return SeparateApproverRule.refusal(view, new Person(approver, Optional.empty()));
    }
}
