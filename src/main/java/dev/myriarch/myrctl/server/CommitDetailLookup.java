package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.view.RolloutDescription;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Stands in for a fleet's history on a server of an earlier release, and while the commit that adds
 * the fleet is not applied. Pure.
 */
final class CommitDetailLookup {
    private static final Set<String> FINAL_REASONS =
            Set.of("no_change", "pinned", "fleet_deleted", "stopped_rollout", "render_error");

    private CommitDetailLookup() {}

    /**
     * @param detail the API's {@code CommitDetail}; empty for an unknown commit
     * @param rolloutById reads the rollout of a later commit that includes this one
     * @param latest the fleet's latest configuration rollout, if its revision contains the commit
     * @return a {@code RevisionLookup}
     */
    static Value of(
            Optional<Value> detail,
            String fleet,
            Function<String, Value> rolloutById,
            Supplier<Optional<Value>> latest) {
        if (detail.isEmpty()) {
            return lookup(
                    "coming",
                    "not_synced",
                    "the server has not synced the commit",
                    false,
                    List.of());
        }
        Value commit = detail.get();
        String result = ResponseFields.text(commit, "commit.result");
        Optional<Value> later = latest.get();
        if (!result.equals("applied") && later.isEmpty()) {
            return lookup(
                    result.equals("invalid") ? "blocked" : "coming",
                    "rejected",
                    "it is not applied",
                    false,
                    List.of());
        }
        Optional<Value> missing = own(commit, "withoutRollout", fleet).findFirst();
        String code = missing.map(each -> ResponseFields.text(each, "reason")).orElse("no_change");
        Stream<Value> listed =
                code.equals("later_commit")
                        ? missing
                                .map(each -> ResponseFields.text(each, "rolloutId"))
                                .filter(id -> !id.isEmpty())
                                .map(rolloutById)
                                .stream()
                        : own(commit, "rollouts", fleet);
        List<Value> rollouts = latest(Stream.concat(later.stream(), listed).toList());
        if (!rollouts.isEmpty()) {
            return lookup(outcome(rollouts), "rollout", "see its rollout", false, rollouts);
        }
        Value stage =
                own(commit, "stages", fleet)
                        .findFirst()
                        .orElseGet(Value::emptyMapping)
                        .at("promotion");
        String state = ResponseFields.text(stage, "state");
        boolean isFinal =
                FINAL_REASONS.contains(code)
                        || state.equals("replaced")
                        || ResponseFields.list(stage, "waits").stream()
                                .anyMatch(each ->
                                        Set.of("failed", "reverted")
                                                .contains(ResponseFields.text(each, "reason")));
        return lookup(
                isFinal ? "blocked" : "coming",
                code,
                missing.map(each -> ResponseFields.text(each, "text"))
                        .orElse("the commit changes no fleet of this name"),
                state.equals("held"),
                List.of());
    }

    private static String outcome(List<Value> rollouts) {
        List<String> open =
                rollouts.stream()
                        .map(each -> ResponseFields.text(each, "status"))
                        .filter(status -> !status.equals("completed"))
                        .toList();
        if (open.isEmpty()) {
            return "ran";
        }
        return open.stream().anyMatch(RolloutWatch.OVER::contains) ? "blocked" : "coming";
    }

    /** The first of each kind; a collector upgrade counts only alone. */
    private static List<Value> latest(List<Value> rollouts) {
        Map<String, Value> byKind = new TreeMap<>();
        rollouts.forEach(each -> byKind.putIfAbsent(RolloutDescription.kind(each), each));
        if (byKind.size() > 1) {
            byKind.remove("version");
        }
        return List.copyOf(byKind.values());
    }

    private static Stream<Value> own(Value commit, String list, String fleet) {
        return ResponseFields.list(commit, list).stream()
                .filter(each -> ResponseFields.text(each, "fleetName").equals(fleet));
    }

    private static Value lookup(
            String outcome, String code, String text, boolean isHeld, List<Value> rollouts) {
        return new Value.Mapping(
                Map.of(
                        "outcome",
                        Value.of(outcome),
                        "held",
                        Value.of(isHeld),
                        "reason",
                        Value.ofTexts(Map.of("code", code, "text", text)),
                        "rollouts",
                        new Value.Sequence(rollouts)));
    }
}
