package dev.myriarch.delivery.history;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The histories of fleets, and what the leader reads to decide them. Thread-safe. */
public interface HistoryStore {
    /** By fleet, without those that this release cannot read. */
    Map<String, FleetHistory> all();

    /** The holds that Git still matches, the oldest first. */
    List<HoldStatus> holds();

    /**
     * Returns false when the stored history is not {@code expected}, or another revision is active.
     */
    boolean write(Optional<FleetHistory> expected, FleetHistory next);

    void delete(String fleet);

    /**
     * By fleet, a text that changes with the state of its rollouts and the counts of its agents.
     */
    Map<String, String> fingerprints();

    /** The latest sync that applied each revision; absent when it is no longer stored. */
    Map<String, Sync> syncs(Collection<String> revisions);

    /** The revision that first rendered each configuration. */
    Map<ConfigHash, String> firstRenderedBy(Collection<ConfigHash> configs);

    /**
     * Of the configuration or the collector version.
     *
     * @param isRollingOut saves the search for unplanned and stopped hosts
     */
    Hosts hosts(String fleet, RolloutKind kind, boolean isRollingOut);

    /**
     * Whether an online target of a configuration rollout runs its change. If none is online, their
     * last reports count. Empty if all are deleted.
     */
    Optional<Boolean> isApplied(RolloutId rollout);

    /**
     * Whether every member that reports a configuration runs the change of a stopped rollout, and
     * none that of a current one.
     *
     * @param current the last completed rollout, if there is one, and the live one
     * @param stopped the rollouts since then that have ended without completing
     */
    boolean runsOnlyStopped(String fleet, List<RolloutId> current, List<RolloutId> stopped);

    /**
     * @param position rises with each sync; for a hotfix, that of the revision below it
     * @param fixes the revisions that a hotfix adds
     */
    record Sync(long position, Instant at, List<String> fixes) {
        public Sync {
            fixes = List.copyOf(fixes);
        }
    }

    /**
     * How many hosts report the configuration or version that they are assigned.
     *
     * @param examples some of those that lack it
     * @param hasUnplanned one of them awaits a rollout that does not exist yet
     * @param stopped an aborted or rolled back rollout of what one of them lacks
     * @param obstacle why no rollout can install the version; may be empty
     * @param kept how many keep their configuration after a restore
     */
    record Hosts(
            int current,
            int lacking,
            List<LackingHost> examples,
            boolean hasUnplanned,
            Optional<RolloutId> stopped,
            String obstacle,
            int kept) {
        public static final Hosts NONE = new Hosts(0, 0, List.of(), false, Optional.empty(), "");

        public Hosts {
            examples = List.copyOf(examples);
        }

        public Hosts(
                int current,
                int lacking,
                List<LackingHost> examples,
                boolean hasUnplanned,
                Optional<RolloutId> stopped,
                String obstacle) {
            this(current, lacking, examples, hasUnplanned, stopped, obstacle, 0);
        }

        boolean has(Lack lack) {
            return examples.stream().anyMatch(each -> each.lack() == lack);
        }
    }

    /**
     * @param error why it rejected its configuration; empty for any other lack
     * @param alike how many hosts of the fleet have this lack, including this one
     */
    record LackingHost(String name, Lack lack, String error, int alike) {
        public LackingHost(String name, Lack lack) {
            this(name, lack, "", 1);
        }
    }

    /** Why a host lacks what it is assigned, the most severe first. */
    enum Lack {
        RENDER_ERROR,
        FAILED,
        NOT_OFFERED,
        /** It keeps its configuration after a restore. */
        KEPT,
        /** The ConfigMap of a standalone Bridge has none of the server's configurations. */
        FOREIGN_CONFIG_MAP,
        APPLYING,
        OFFLINE
    }
}
