package dev.myriarch.delivery.promotion.upstream;

import dev.myriarch.delivery.promotion.Proof;
import dev.myriarch.delivery.promotion.Upstream;
import dev.myriarch.delivery.rollout.CheckState;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.fleet.assignment.FleetChange.Program;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What the completed rollouts of an upstream fleet have not shown about their changes. */
final class UpstreamEvidence {
    private UpstreamEvidence() {}

    /**
     * @param completed the latest first
     * @param beforeRename those that completed under a former name of the fleet
     */
    static List<Upstream.Evidence> of(
            List<Rollout> completed, List<Rollout> beforeRename, SoakWatches watches) {
        List<Upstream.Evidence> found = new ArrayList<>();
        Set<String> passed = new HashSet<>();
        for (Rollout rollout : completed) {
            checks(rollout)
                    .filter(each -> each.result() == CheckResult.PASSED)
                    .forEach(each -> passed.add(each.name()));
            if (rollout.analysis().isEmpty() && checks(rollout).findAny().isEmpty()) {
                continue;
            }
            found.addAll(ofRollout(rollout, proof(rollout, passed, watches)));
        }
        beforeRename.stream()
                .filter(each -> each.analysis().isPresent())
                .forEach(each -> found.addAll(ofRollout(each, Proof.ENDED_BY_RENAME)));
        return found;
    }

    private static List<Upstream.Evidence> ofRollout(Rollout rollout, Proof proof) {
        List<Upstream.Evidence> found = new ArrayList<>();
        if (!rollout.keepsConfiguration()) {
            found.add(new Upstream.Evidence(Optional.empty(), rollout.change().to(), proof));
        }
        for (Program program : Program.values()) {
            UpstreamVersions.of(program, List.of(rollout))
                    .forEach(each ->
                            found.add(
                                    new Upstream.Evidence(
                                            Optional.of(program),
                                            UpstreamVersions.target(program, each),
                                            proof)));
        }
        return found;
    }

    /**
     * A check without data is no evidence, so the data flow or another check has to give some.
     *
     * @param passed the checks that have passed with data, in this rollout or a later one
     */
    private static Proof proof(Rollout rollout, Set<String> passed, SoakWatches watches) {
        List<String> withoutData =
                checks(rollout)
                        .filter(each ->
                                each.hasPassedWithoutData() && !passed.contains(each.name()))
                        .map(each -> "check %s had no data".formatted(each.name()))
                        .distinct()
                        .toList();
        if (rollout.analysis().isEmpty()) {
            boolean isIdle =
                    !withoutData.isEmpty()
                            && checks(rollout).noneMatch(each -> passed.contains(each.name()));
            // The checks of a completed rollout do not run again.
            return new Proof(isIdle, withoutData, isIdle);
        }
        Proof flow = watches.proof(rollout);
        return new Proof(
                flow.isIdle(),
                Stream.concat(flow.unproven().stream(), withoutData.stream()).toList(),
                flow.needsOperator());
    }

    private static Stream<CheckState> checks(Rollout rollout) {
        return rollout.waves().stream().flatMap(wave -> wave.checks().stream());
    }
}
