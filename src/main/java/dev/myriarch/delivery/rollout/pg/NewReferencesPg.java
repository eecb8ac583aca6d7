package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.NewReference;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Stores the {@link NewReference}s of a rollout with it, in the transaction that creates it. */
final class NewReferencesPg {
    /** Each configuration is looked up by its key: the targets are too new for statistics. */
    private static final String FIND =
            """
            WITH pair AS MATERIALIZED (
              SELECT from_ref, to_ref, count(*) AS agents FROM rollout_targets
              WHERE rollout_id = ? AND from_ref <> to_ref GROUP BY from_ref, to_ref)
            SELECT needed.reference, sum(pair.agents)::integer AS agents FROM pair
            CROSS JOIN LATERAL unnest((SELECT host_references FROM rendered_configs WHERE hash = pair.to_ref))
              AS needed (reference)
            WHERE (SELECT COALESCE(needed.reference = ANY (host_references),
                     position(convert_to(needed.reference, 'UTF8') IN body) > 0)
                   FROM rendered_configs WHERE hash = pair.from_ref) IS NOT TRUE
              AND (pair.from_ref <> '' OR needed.reference NOT IN (
                SELECT unnest((SELECT host_references FROM rendered_configs WHERE hash = other.from_ref))
                FROM pair AS other))
            GROUP BY needed.reference ORDER BY agents DESC, needed.reference LIMIT ?
            """;

    private static final String ANNOTATE =
            "UPDATE rollouts SET annotations = annotations || ?::jsonb WHERE id = ?";

    private NewReferencesPg() {}

    /** Returns the entry for the timeline; empty when the rollout needs nothing new. */
    static Optional<RolloutEvent> store(Jdbc transaction, Rollout rollout, Instant now) {
        if (rollout.change().kind() != RolloutKind.CONFIG) {
            return Optional.empty();
        }
        List<NewReference> found =
                transaction.list(
                        FIND,
                        parameters ->
                                parameters
                                        .uuid(rollout.id().uuid())
                                        .integer(NewReference.MAX_LISTED),
                        row -> new NewReference(row.text("reference"), row.integer("agents")));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        Value.Mapping details =
                RolloutNotesJson.write(
                        RolloutNotes.NONE.withPlan(plan -> plan.withNewReferences(found)));
        int _ =
                transaction.update(
                        ANNOTATE,
                        parameters ->
                                parameters.json(Json.write(details)).uuid(rollout.id().uuid()));
        return Optional.of(
                new RolloutEvent(
                        now,
                        "new_references",
                        "warning",
                        Optional.empty(),
                        Optional.empty(),
                        RolloutEvent.SYSTEM,
                        "the change newly needs on the hosts: "
                                + found.stream()
                                        .map(NewReference::reference)
                                        .collect(Collectors.joining(", ")),
                        details));
    }
}
