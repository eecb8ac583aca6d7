package dev.myriarch.delivery.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.FleetEffects;
import dev.myriarch.testing.Seeds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FleetCommitsTest {
    private final List<CommitLog.Sync> syncs = new ArrayList<>();

    private void sync(String sha, String fleet, String before, String after, String... objects) {
        var change =
                new CommitChange(
                        sha,
                        sha,
                        "author",
                        Set.of(objects),
                        new FleetEffects(Map.of(fleet, ActionPlanner.CONFIG), Map.of()),
                        Optional.of(
                                new CommitChange.Diff(0, Set.of(), false, before, after, Map.of())),
                        Set.of());
        syncs.add(new CommitLog.Sync(sha, false, List.of(change)));
    }

    private CommitDelta delta(String from, String to) {
        return delta(List.of(from), to);
    }

    private CommitDelta delta(List<String> current, String to) {
        return new FleetCommits(
                        new CommitLog(syncs, List.of(), Optional.empty()),
                        "f",
                        Set.of("shared"),
                        ActionPlanner.CONFIG,
                        current,
                        List.of())
                .to(to);
    }

    /** The model is the set of commits in effect; commit {@code -X} reverts commit {@code X}. */
    @Test
    void theListedCommitsLeadFromAnyRevisionToAnyOther() {
        Random random = Seeds.random();
        Map<String, Set<String>> model = new LinkedHashMap<>();
        List<String> inEffect = new ArrayList<>();
        for (int index = 0; index < 30; index++) {
            String sha = "c" + index;
            int kind = random.nextInt(4);
            if (kind == 0 && !inEffect.isEmpty()) {
                String reverted = inEffect.remove(random.nextInt(inEffect.size()));
                sha = "-" + reverted;
                sync(sha, "f", reverted, sha);
            } else if (kind == 1) {
                sync(sha, "other", "-" + sha, sha);
            } else {
                sync(sha, "f", "-" + sha, sha);
                inEffect.add(sha);
            }
            model.put(sha, Set.copyOf(inEffect));
        }

        model.forEach((from, before) ->
                model.forEach((to, after) -> {
                    CommitDelta delta = delta(from, to);
                    assertThat(
                                    Stream.concat(delta.loses().stream(), delta.gains().stream())
                                            .map(each -> each.sha().replace("-", "")))
                            .as("%s to %s", from, to)
                            .containsExactlyInAnyOrderElementsOf(
                                    model.keySet().stream()
                                            .filter(each ->
                                                    before.contains(each) != after.contains(each))
                                            .toList());
                    assertThat(delta.gains())
                            .allMatch(each ->
                                    after.contains(each.sha())
                                            || before.contains(each.sha().substring(1)));
                    assertThat(delta.restored().stream().map(each -> "-" + each.sha()))
                            .containsExactlyInAnyOrderElementsOf(
                                    delta.loses().stream()
                                            .map(FleetCommit::sha)
                                            .filter(each -> each.startsWith("-"))
                                            .toList());
                }));
    }

    @Test
    void aRevertCountsBeforeItsRolloutHasCompleted() {
        sync("bad", "f", "0", "1");
        sync("revert", "f", "1", "0");
        sync("again", "f", "0", "1");

        assertThat(delta(List.of("bad", "revert"), "bad").restored())
                .extracting(FleetCommit::sha)
                .containsExactly("bad");
        assertThat(delta(List.of("bad", "revert", "again"), "bad").restored()).isEmpty();
    }

    @Test
    void aRevertedOverrideListsOnlyEditsOfTheFleetsOwnBlueprints() {
        sync("first", "f", "", "0");
        sync("override", "f", "0", "1");
        sync("inherited", "other", "a", "b", "Fleet/f", "Blueprint/shared");
        sync("blueprint", "other", "c", "d", "Fleet/f", "Blueprint/other");
        sync("inventory", "other", "e", "f", "Fleet/f", "Inventory/other");
        sync("revert", "f", "1", "0");

        assertThat(delta("first", "revert").gains())
                .extracting(FleetCommit::sha)
                .containsExactly("inherited");
    }

    @Test
    void aForcePushBackToARevisionDropsTheCommitsSince() {
        List.of("a", "b", "a", "c").forEach(each -> sync(each, "f", "", each));

        assertThat(delta("c", "a").loses()).extracting(FleetCommit::sha).containsExactly("c");
        assertThat(delta("c", "b").gains()).extracting(FleetCommit::sha).containsExactly("b");
    }

    @Test
    void aLostRevertBehindAnotherEditIsKnownByItsSubject() {
        String revert = "Revert \"bad\" (#2)";
        List.of("good", "bad", "edit", revert).forEach(each -> sync(each, "f", "", each));

        assertThat(delta(revert, "bad").unmatchedReverts())
                .extracting(FleetCommit::sha)
                .containsExactly(revert);
        assertThat(delta(revert, "good").unmatchedReverts()).isEmpty();
        assertThat(delta("bad", revert).unmatchedReverts()).isEmpty();
    }

    @Test
    void aGapOrAMissingRevisionIsNotCalledKnown() {
        sync("a", "f", "", "a");
        syncs.add(new CommitLog.Sync("b", true, List.of()));
        sync("c", "f", "", "c");

        assertThat(delta("c", "b").isKnown()).isTrue();
        assertThat(delta("c", "a").isKnown()).isFalse();
        assertThat(delta("c", "x")).isEqualTo(CommitDelta.UNKNOWN);
    }
}
