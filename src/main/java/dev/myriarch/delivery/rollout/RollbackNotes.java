package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.names.ShortRevision;
import java.util.ArrayList;
import java.util.List;

/**
 * The latest rollback of a rollout.
 *
 * @param allowsUnmasked a person has consented to the loss of masking
 * @param isCompared the leader has compared its targets with the holds and their masking
 * @param masked the hosts that it skips, because they would lose masking without consent
 * @param unmasked the hosts that lose masking without consent, because they had not succeeded
 */
public record RollbackNotes(
        boolean allowsUnmasked, boolean isCompared, Hosts masked, Hosts unmasked) {
    public static final RollbackNotes NONE = begun(false);

    /**
     * @param examples the first names in alphabetical order
     */
    public record Hosts(int count, List<String> examples) {
        public static final Hosts NONE = new Hosts(0, List.of());
        private static final int MAX_EXAMPLES = 3;

        public Hosts {
            examples = List.copyOf(examples);
        }

        public static Hosts of(List<String> names) {
            return new Hosts(names.size(), names.stream().sorted().limit(MAX_EXAMPLES).toList());
        }

        public boolean isEmpty() {
            return count == 0;
        }

        /** Such as {@code web-1, web-2, web-3 and 4 more}. */
        public String text() {
            String named = String.join(", ", examples);
            return count > examples.size()
                    ? "%s and %d more".formatted(named, count - examples.size())
                    : named;
        }
    }

    public static RollbackNotes begun(boolean allowsUnmasked) {
        return new RollbackNotes(allowsUnmasked, false, Hosts.NONE, Hosts.NONE);
    }

    /** A sentence for each group that has hosts, for the status and the timeline. */
    public List<String> texts(Rollout rollout) {
        List<String> texts = new ArrayList<>();
        if (!unmasked.isEmpty()) {
            texts.add(
                    "the rollback removes masking from %s, where the change had failed or not yet succeeded"
                            .formatted(unmasked.text()));
        }
        if (!masked.isEmpty()) {
            texts.add(
                    "the change stays on %s, which would lose masking; to finish the rollback, %s"
                            .formatted(masked.text(), finish(rollout)));
        }
        return texts;
    }

    /** A revert of the fleet does not return a moved host to its previous fleet. */
    private static String finish(Rollout rollout) {
        return rollout.notes()
                .plan()
                .previousRevision()
                .filter(_ -> !RolloutFlag.MOVED_AGENTS.isOn(rollout))
                .map(revision ->
                        "run myrctl fleet revert %s --to %s --allow-unmasked"
                                .formatted(
                                        rollout.change().fleet(), ShortRevision.argument(revision)))
                .orElse("revert the change in Git and accept the loss of masking");
    }
}
