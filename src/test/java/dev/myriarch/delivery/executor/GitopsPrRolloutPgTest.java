package dev.myriarch.delivery.executor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.executor.FakeForge.Request;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.lib.outbound.OutboundResponse;
import dev.myriarch.testing.Await;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rollouts through requests to merge, on a forge that is a fake. */
class GitopsPrRolloutPgTest {
    private static final String VALUES = "# ours\r\nimage:\r\n  tag: \"%s\"   # pinned\r\n";

    private final FakeForge forge =
            new FakeForge(
                    Map.of(
                            "host-1/values.yaml", VALUES.formatted("0.149.0"),
                            "host-2/values.yaml", VALUES.formatted("0.149.0"),
                            "host-3/values.yaml", "image: {tag: latest}"));
    private final VersionLab lab =
            new VersionLab(forge, List.of("github.example.com", "gitlab.example.com"));

    private String policy = "{failureThreshold: {maxFailed: 5}}";

    @AfterEach
    void close() {
        lab.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"github", "gitlab"})
    void aRequestChangesOneScalarPerFileAndTheCollectorsFollowItsMerge(String provider) {
        start(provider, 2);
        awaitMessage("host-1", "somebody has to merge https://" + provider);
        assertThat(lab.states()).containsExactly("host-1 pending", "host-2 pending");
        assertThat(forge.requests()).hasSize(1);
        Request request = forge.requests().getFirst();
        assertThat(request.title()).isEqualTo("Update the collectors of fleet f to 0.149.1");
        assertThat(request.branch())
                .isEqualTo("myriarch/rollout-%s/wave-0".formatted(lab.rollout().id().uuid()));
        assertThat(forge.file(request.branch(), "host-1/values.yaml"))
                .isEqualTo(VALUES.formatted("0.149.1"));
        assertThat(forge.file(request.branch(), "host-2/values.yaml"))
                .isEqualTo(VALUES.formatted("0.149.1"));
        assertThat(forge.file("main", "host-1/values.yaml")).isEqualTo(VALUES.formatted("0.149.0"));

        forge.end(1, "merged");
        int calls = forge.calls().size();
        lab.leader().runner().tick();
        assertThat(forge.calls()).as("asked before its time").hasSize(calls);
        later();
        lab.awaitStates("host-1 in_progress", "host-2 in_progress");
        assertThat(target("host-1").state().executorReference().orElseThrow())
                .startsWith("https://" + provider);
        assertThat(forge.branches()).containsExactly("main");
        assertThat(forge.requests()).hasSize(1);
        assertThat(lab.audit())
                .contains("rollout.change_request.opened", "rollout.change_request.merged");

        lab.report(1, "0.149.1");
        lab.report(2, "0.149.1");
        lab.awaitStates("host-1 verifying", "host-2 verifying");
    }

    @Test
    void aRequestThatIsClosedFailsItsTargetsAndAnotherAttemptOpensAnother() {
        start("github", 1);
        awaitMessage("host-1", "pull/1");
        forge.end(1, "closed");
        later();
        lab.awaitStates("host-1 failed");
        assertThat(target("host-1").state().message()).contains("closed without merging");

        lab.act(OperatorAction.RETRY_FAILED);
        awaitMessage("host-1", "pull/2");
        assertThat(forge.requests().getLast().branch()).endsWith("/wave-0-2");
        int calls = forge.calls().size();
        later();
        lab.await("another look", _ -> forge.calls().size() > calls);
        assertThat(forge.requests()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"github", "gitlab"})
    void anAbortedRolloutTakesItsRequestBack(String provider) {
        start(provider, 2);
        awaitMessage("host-2", "somebody has to merge");
        lab.act(OperatorAction.ABORT);
        Await.until(
                "the branch is deleted",
                Duration.ofSeconds(30),
                () -> forge.branches().equals(List.of("main")));
        assertThat(forge.requests()).extracting(Request::state).containsExactly("closed");
        assertThat(forge.calls()).anyMatch(call -> call.matches("POST .*/1/(comments|notes)"));
        Await.until(
                "it is recorded",
                Duration.ofSeconds(30),
                () -> lab.audit().contains("rollout.change_request.closed"));
    }

    /** Otherwise somebody merges it later, and versions change without a rollout. */
    @Test
    void aRequestIsTakenBackWhenTheForgeIsThereAgain() {
        start("github", 1);
        awaitMessage("host-1", "somebody has to merge");
        forge.answer(Optional.of(FakeForge.json(503, "")));
        int calls = forge.calls().size();
        lab.act(OperatorAction.ABORT);
        Await.until("a try", Duration.ofSeconds(30), () -> forge.calls().size() > calls);
        forge.answer(Optional.empty());
        Await.until(
                "the request is closed",
                Duration.ofSeconds(30),
                () -> {
                    // Repeatedly: the backoff starts only when the server has read the response.
                    later();
                    return forge.requests().getFirst().state().equals("closed");
                });
    }

    @Test
    void aFileThatDeclaresTheVersionAlreadyNeedsNoRequest() {
        forge.commit("main", "host-1/values.yaml", VALUES.formatted("0.149.1"));
        start("github", 1);
        lab.awaitStates("host-1 in_progress");
        assertThat(forge.requests()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"github", "gitlab"})
    void aRollbackIsARequestThatIsFollowedToItsEnd(String provider) {
        update(provider, 1);
        Request back = rollBack();
        assertThat(back.branch()).endsWith("/wave-0-rollback");
        assertThat(forge.file(back.branch(), file(1))).isEqualTo(VALUES.formatted("0.149.0"));

        // Neither the timeout nor the collector ends it while the file has the new version.
        lab.clock().advance(Duration.ofHours(1));
        lab.report(1, "0.149.0");
        lookAgain();
        assertThat(lab.listedWaiting().orElseThrow().text())
                .startsWith("somebody has to merge")
                .endsWith("/2");

        forge.end(2, "merged");
        later();
        lab.await("the end", each -> each.state().status() == RolloutStatus.ROLLED_BACK);
        assertThat(forge.branches()).containsExactly("main");
        assertThat(audited()).containsExactly("opened", "merged", "opened", "merged");
        assertThat(lab.rollouts().events(lab.newest().orElseThrow().id(), Long.MAX_VALUE, 100))
                .filteredOn(each -> each.event().type().equals("merge_awaited"))
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"github", "gitlab"})
    void aMergeThatTheServerHasNotSeenYetIsRolledBack(String provider) {
        start(provider, 1);
        awaitEvent("somebody has to merge");
        lab.act(OperatorAction.PAUSE);
        forge.end(1, "merged");

        Request back = rollBack();

        assertThat(forge.file(back.branch(), file(1))).isEqualTo(VALUES.formatted("0.149.0"));
        assertThat(lab.rollout().state().status()).isEqualTo(RolloutStatus.ROLLING_BACK);
    }

    @Test
    void aRollbackBeforeTheMergeOnlyClosesTheRequest() {
        start("github", 2);
        awaitEvent("somebody has to merge");

        lab.act(OperatorAction.ROLLBACK);

        lab.await("the end", each -> each.state().status() == RolloutStatus.ROLLED_BACK);
        assertThat(forge.requests()).extracting(Request::state).containsExactly("closed");
        assertThat(forge.branches()).containsExactly("main");
    }

    @Test
    void aRollbackRestoresWhatTheMergedRequestReplaced() {
        forge.commit("main", file(1), VALUES.formatted("0.148.0"));
        start("github", 1);
        awaitEvent("pull/1");
        forge.end(1, "closed");
        later();
        lab.awaitStates("host-1 failed");
        forge.commit("main", file(1), VALUES.formatted("0.149.0"));
        lab.act(OperatorAction.RETRY_FAILED);
        awaitEvent("pull/2");
        forge.end(2, "merged");

        assertThat(forge.file(rollBack().branch(), file(1))).isEqualTo(VALUES.formatted("0.149.0"));
    }

    @Test
    void eachWaveHasItsRequestAndOneRollbackUndoesAll() {
        policy =
                "{waves: [{name: first, percent: 50}, {name: rest, percent: 100}], healthWait: 1m}";
        start("github", 2);
        for (int number = 1; number <= 2; number++) {
            awaitEvent("pull/" + number);
            forge.end(number, "merged");
            later();
            lab.await(
                    "the start",
                    _ -> lab.states().stream().anyMatch(each -> each.endsWith("in_progress")));
            int host = lab.states().contains("host-1 in_progress") ? 1 : 2;
            lab.report(host, "0.149.1");
            lab.await("the health wait", _ -> lab.states().contains("host-" + host + " verifying"));
            lab.clock().advance(Duration.ofMinutes(number == 1 ? 2 : 0));
        }

        Request back = rollBack();

        assertThat(forge.requests())
                .extracting(each -> each.branch().replaceFirst(".*/", ""))
                .containsExactly("wave-0", "wave-1", "wave-1-rollback");
        assertThat(List.of(file(1), file(2)))
                .extracting(each -> forge.file(back.branch(), each))
                .containsOnly(VALUES.formatted("0.149.0"));
    }

    @Test
    void aCollectorThatLiesCannotChooseWhatASharedFileGoesBackTo() {
        declare("github", file(1));
        lab.report(1, "0.149.0");
        lab.report(2, "0.100.0");
        lab.run();
        merge(2);

        Request back = rollBack();

        assertThat(forge.file(back.branch(), file(1))).isEqualTo(VALUES.formatted("0.149.0"));
        assertThat(back.toString()).doesNotContain("0.100.0");
    }

    @Test
    void aFileThatTheRolloutDidNotChangeIsChangedBackByHand() {
        forge.commit("main", file(1), VALUES.formatted("0.149.1"));
        start("github", 1);
        lab.awaitStates("host-1 in_progress");

        lab.act(OperatorAction.ROLLBACK);
        lab.await("the failure", each -> each.state().status() == RolloutStatus.FAILED);
        assertThat(target("host-1").state().message()).contains(file(1), "revert it manually");

        forge.commit("main", file(1), VALUES.formatted("0.149.0"));
        lab.act(OperatorAction.ROLLBACK);
        lab.await("the end", each -> each.state().status() == RolloutStatus.ROLLED_BACK);
        assertThat(forge.requests()).isEmpty();
    }

    @Test
    void anEmptyTagIsEmptyAgainAfterARollback() {
        forge.commit("main", file(1), VALUES.formatted(""));
        forge.commit("main", file(2), "image: {tag: ~}");
        start("github", 2);
        merge(2);

        Request back = rollBack();

        assertThat(forge.file(back.branch(), file(1))).isEqualTo(VALUES.formatted(""));
        assertThat(forge.file(back.branch(), file(2))).isEqualTo("image: {tag: \"\"}");
    }

    @ParameterizedTest
    @CsvSource({"'<!--.*-->', ''", ":0.149.0, :latest"})
    void aRollbackTakesNoVersionFromADamagedDescription(String part, String replacement) {
        update("github", 1);
        forge.describe(1, text -> text.replaceAll(part, replacement));

        lab.act(OperatorAction.ROLLBACK);

        awaitMessage("host-1", "revert it manually");
        assertThat(forge.requests()).hasSize(1);
    }

    @Test
    void aRollbackThatIsAbortedTakesItsRequestBack() {
        update("github", 1);
        rollBack();

        lab.act(OperatorAction.ABORT);

        lab.await("the clean-up", _ -> forge.branches().equals(List.of("main")));
        assertThat(audited()).containsExactly("opened", "merged", "opened", "closed");
    }

    @Test
    void aRequestWhoseAnswerWasLostIsAuditedOnce() {
        forge.lie(body -> {
            if (body.contains("html_url")) {
                throw new ForgeBusyException("the answer was lost", VersionLab.NOW.plusSeconds(30));
            }
            return body;
        });
        start("github", 1);
        awaitEvent("the answer was lost");
        assertThat(audited()).isEmpty();

        forge.lie(body -> body);
        lookAgain();
        lookAgain();

        assertThat(audited()).containsExactly("opened");
    }

    @Test
    void theWayBackWaitsForAForgeThatIsAway() {
        update("github", 1);
        forge.answer(Optional.of(FakeForge.json(503, "")));
        int calls = forge.calls().size();

        lab.act(OperatorAction.ROLLBACK);
        awaitEvent("503 and is temporarily unavailable");
        lab.leader().runner().tick();
        assertThat(lab.leader().calls().isBusy(lab.rollout().id())).isFalse();
        assertThat(forge.calls().stream().skip(calls)).hasSize(1);

        forge.answer(Optional.empty());
        lab.clock().advance(Duration.ofMinutes(1));
        awaitEvent("pull/2");
    }

    @Test
    void theWayBackIsAskedForAgainAfterItsRequestWasClosed() {
        update("github", 1);
        rollBack();
        forge.end(2, "closed");
        later();
        lab.await("the failure", each -> each.state().status() == RolloutStatus.FAILED);
        assertThat(target("host-1").state().message()).contains("closed without merging");

        assertThat(rollBack().branch()).endsWith("/wave-0-rollback-2");
    }

    @Test
    void theWayBackGetsAllFilesOfALargeWave() {
        update("github", 21);

        String branch = rollBack().branch();
        awaitEvent("pull/2 is getting more files");
        later();
        lab.await(
                "all files",
                _ ->
                        IntStream.rangeClosed(1, 21)
                                .allMatch(host ->
                                        forge.file(branch, file(host)).contains("0.149.0")));
        assertThat(forge.requests()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"github, must be made through a pull request", "gitlab, not allowed to push"})
    void aProtectedBranchFailsItsTargetsInTheWordsOfTheForge(String provider, String words) {
        forge.protect();
        start(provider, 1);

        lab.awaitStates("host-1 failed");
        assertThat(target("host-1").state().message()).contains(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"github", "gitlab"})
    void aRequestThatIsMergedInPartFailsOnlyWhomItLeftOut(String provider) {
        start(provider, 2);
        awaitMessage("host-2", "somebody has to merge");
        forge.commit(forge.requests().getFirst().branch(), file(2), VALUES.formatted("0.149.0"));
        forge.end(1, "merged");
        later();

        lab.awaitStates("host-1 in_progress", "host-2 failed");
        assertThat(target("host-2").state().message()).contains("was merged, but host-2/");
    }

    @Test
    void listsSayThatARolloutWaitsForAMerge() {
        start("github", 2);
        awaitMessage("host-2", "pull/1");
        assertThat(lab.listedWaiting())
                .hasValueSatisfying(waiting -> {
                    assertThat(waiting.code()).isEqualTo(Waiting.Code.MERGE);
                    assertThat(waiting.text()).endsWith("o/r/pull/1");
                });

        forge.end(1, "merged");
        later();
        lab.awaitStates("host-1 in_progress", "host-2 in_progress");
        assertThat(lab.listedWaiting()).isEmpty();
    }

    @Test
    void aDigestIsLeftAlone() {
        forge.commit("main", file(1), VALUES.formatted("0.149.0@sha256:0123"));
        start("github", 1);

        lab.awaitStates("host-1 failed");
        assertThat(target("host-1").state().message()).contains("pinned to a digest");
        assertThat(forge.branches()).containsExactly("main");
    }

    @Test
    void whatIsMergedWithoutTheVersionFailsWithTheReason() {
        start("github", 1);
        awaitMessage("host-1", "pull/1");
        forge.commit(
                forge.requests().getFirst().branch(),
                "host-1/values.yaml",
                VALUES.formatted("0.148.0"));
        forge.end(1, "merged");
        later();
        lab.awaitStates("host-1 failed");
        assertThat(target("host-1").state().message())
                .contains("was merged, but host-1/values.yaml says 0.148.0");
    }

    @Test
    void aFileWithoutAVersionFailsItsTargetsOnly() {
        start("gitlab", 4);
        awaitMessage("host-1", "somebody has to merge");
        assertThat(lab.states())
                .containsExactly(
                        "host-1 pending", "host-2 pending", "host-3 failed", "host-4 failed");
        assertThat(target("host-3").state().message()).contains("does not contain a version");
        assertThat(target("host-4").state().message()).contains("no file host-4/values.yaml");
    }

    @Test
    void aLimitOfCallsIsWaitedForAndMissingRightsAreNot() {
        long reset = VersionLab.NOW.plusSeconds(600).getEpochSecond();
        forge.answer(
                Optional.of(
                        new OutboundResponse(
                                403,
                                Map.of(
                                        "x-ratelimit-remaining", List.of("0"),
                                        "x-ratelimit-reset", List.of(String.valueOf(reset))),
                                "{}".getBytes(StandardCharsets.UTF_8))));
        start("github", 1);
        awaitMessage("host-1", "is rate limiting requests");
        later();
        lab.leader().runner().tick();
        assertThat(forge.calls()).hasSize(1);

        forge.answer(
                Optional.of(FakeForge.json(403, "{\"message\": \"Resource not accessible\"}")));
        lab.clock().advance(Duration.ofMinutes(10));
        lab.awaitStates("host-1 failed");
        assertThat(target("host-1").state().message())
                .contains("the token lacks permission", "Resource not accessible");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "github | 404 | {} | has no repository o/r, or the token cannot see it",
                "gitlab | 404 | {} | has no repository o/r, or the token cannot see it",
                "github | 301 | {} | the repository has moved",
                "gitlab | 401 | {\"error_description\": \"Token is expired.\"} | rejected the token: Token is expired."
            })
    void aRepositoryThatIsOutOfReachIsNotReportedAsAMissingFile(
            String provider, int status, String body, String message) {
        forge.answer(Optional.of(FakeForge.json(status, body)));
        start(provider, 1);

        lab.awaitStates("host-1 failed");
        assertThat(target("host-1").state().message()).contains(message);
    }

    @Test
    void thePauseDoublesWhileARateLimitPersists() {
        forge.answer(Optional.of(FakeForge.json(403, "{\"message\": \"secondary rate limit\"}")));
        start("github", 1);
        awaitEvent("is rate limiting requests");
        later();
        lookAgain();

        lab.clock().advance(Duration.ofSeconds(100));
        lab.leader().runner().tick();

        assertThat(lab.leader().calls().isBusy(lab.rollout().id())).isFalse();
        assertThat(forge.calls()).hasSize(2);
        lookAgain();
    }

    /** A lie, and what the people who look at the rollout read then. */
    @ParameterizedTest
    @CsvSource({
        "'https://github.example.com/o/r/pull/', 'javascript:alert(1)//', 'merge the request from myriarch/'",
        "'https://github.example.com/o/r/pull/', 'https://x.example/\\u0000 ', 'merge the request from myriarch/'",
        "'\"content\":\"', '\"content\":\"=x', 'not valid base64'",
    })
    void aForgeThatLiesLeavesAReasonAndNothingElse(String truth, String lie, String message) {
        forge.lie(body -> body.replace(truth, lie));
        start("github", 1);
        awaitMessage("host-1", message);
    }

    @Test
    void whatAForgeSaysIsShownWithoutWhatNobodyCanStore() {
        forge.answer(
                Optional.of(
                        FakeForge.json(
                                403,
                                "{\"message\": \"no \\u0000 entry for a secret that has more than 32 bytes\"}")));
        start("github", 1);
        lab.awaitStates("host-1 failed");
        assertThat(target("host-1").state().message())
                .contains("entry for ***")
                .doesNotContain("32 bytes");
    }

    private RolloutTarget target(String host) {
        return lab.targetsOf(lab.newest().orElseThrow()).stream()
                .filter(each -> each.hostName().equals(host))
                .findFirst()
                .orElseThrow();
    }

    private static String file(int host) {
        return "host-%d/values.yaml".formatted(host);
    }

    private List<String> audited() {
        String prefix = "rollout.change_request.";
        return lab.audit().stream()
                .filter(each -> each.startsWith(prefix))
                .map(each -> each.substring(prefix.length()))
                .toList();
    }

    private Request rollBack() {
        int before = forge.requests().size();
        lab.act(OperatorAction.ROLLBACK);
        lab.await(
                "the request",
                each ->
                        forge.requests().size() > before
                                && !lab.leader().calls().isBusy(each.id()));
        return forge.requests().getLast();
    }

    private void lookAgain() {
        int before = forge.calls().size();
        later();
        lab.await(
                "another look",
                each -> forge.calls().size() > before && !lab.leader().calls().isBusy(each.id()));
    }

    /** The collectors get the new version, each by a file of its own. */
    private void update(String provider, int collectors) {
        for (int host = 1; host <= collectors; host++) {
            forge.commit("main", file(host), VALUES.formatted("0.149.0"));
        }
        start(provider, collectors);
        merge(collectors);
    }

    private void merge(int collectors) {
        awaitEvent("somebody has to merge");
        // A large wave gets its other files.
        lookAgain();
        forge.end(1, "merged");
        later();
        lab.await("the start of all", rollout -> rollout.counts().inProgress() == collectors);
        IntStream.rangeClosed(1, collectors).forEach(host -> lab.report(host, "0.149.1"));
    }

    private void awaitEvent(String part) {
        lab.await(
                part,
                rollout ->
                        lab.rollouts().events(rollout.id(), Long.MAX_VALUE, 100).stream()
                                        .anyMatch(each -> each.event().text().contains(part))
                                && !lab.leader().calls().isBusy(rollout.id()));
    }

    private void awaitMessage(String host, String part) {
        lab.await(part, _ -> target(host).state().message().contains(part));
    }

    /** The next time that somebody asks what became of a request. */
    private void later() {
        lab.clock().advance(Duration.ofSeconds(31));
    }

    private void start(String provider, int collectors) {
        declare(provider, "[[ attr \"host.name\" ]]/values.yaml");
        for (int number = 1; number <= collectors; number++) {
            lab.report(number, "0.149.0");
        }
        lab.run();
    }

    private void declare(String provider, String path) {
        lab.apply(
                "r1",
                "0.149.1",
                "{executor: gitops-pr, executorRef: e}",
                policy,
                """
                type: gitops-pr
                gitopsPr:
                  provider: %s
                  apiUrl: %s
                  repository: o/r
                  path: '%s'
                  field: image.tag
                  labels: [collectors]
                  reviewers: [ada]
                  tokenEnv: MYRIARCH_EXEC_FORGE
                """
                        .formatted(
                                provider,
                                provider.equals("github") ? FakeForge.GITHUB : FakeForge.GITLAB,
                                path));
    }
}
