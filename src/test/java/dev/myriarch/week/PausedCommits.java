package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.number;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Measures the price of invariants 10 and 12: the harmless commits whose rollout starts paused in
 * some fleet, and so needs a {@code resume}. A harmless commit is a synced one that changes a
 * fleet's settings, adds no fault and loses no masking.
 */
final class PausedCommits {
    private final World world;
    private final Set<String> seenRollouts = new HashSet<>();
    private final Set<GitBranch.Entry> paused = new HashSet<>();
    private final Set<GitBranch.Entry> needless = new HashSet<>();

    /**
     * @param needless those of the paused ones whose rollout had no earlier fault or loss either
     */
    record Count(long harmless, long paused, long needless) {
        static final Count NONE = new Count(0, 0, 0);

        Count plus(Count other) {
            return new Count(
                    harmless + other.harmless, paused + other.paused, needless + other.needless);
        }

        @Override
        public String toString() {
            return "%d of %d harmless commits need a resume, %d of them needlessly"
                    .formatted(paused, harmless, needless);
        }
    }

    PausedCommits(World world) {
        this.world = world;
    }

    void observe(Views views) {
        for (FleetId fleet : FleetId.values()) {
            for (Value rollout : list(views.status(fleet), "activeRollouts")) {
                if (seenRollouts.add(text(rollout, "id")) && hasStartedPaused(rollout)) {
                    note(fleet, text(rollout, "toRef"));
                }
            }
        }
    }

    private static boolean hasStartedPaused(Value rollout) {
        return text(rollout, "status").equals("paused")
                && Stream.of("inProgress", "succeeded", "failed")
                        .allMatch(status -> number(rollout, "counts." + status) == 0);
    }

    private void note(FleetId fleet, String revision) {
        GitBranch.Entry commit = world.git.sources(revision).getLast();
        Settings settings = world.git.tree(revision).settings(fleet);
        paused.add(commit);
        if (settings.faulty().isEmpty()
                && world.online(fleet).stream()
                        .allMatch(host -> settings.masks().containsAll(host.runs().masks()))) {
            needless.add(commit);
        }
    }

    Count count() {
        List<GitBranch.Entry> harmless =
                world.git.applied().stream().skip(1).filter(this::isHarmless).toList();
        return new Count(
                harmless.size(),
                harmless.stream().filter(paused::contains).count(),
                harmless.stream().filter(needless::contains).count());
    }

    private boolean isHarmless(GitBranch.Entry sync) {
        Tree parent = world.git.appliedBefore(sync).tree();
        boolean hasEffect = false;
        for (FleetId fleet : FleetId.values()) {
            Settings before = parent.settings(fleet);
            Settings after = sync.tree().settings(fleet);
            if (!before.faulty().containsAll(after.faulty())
                    || !after.masks().containsAll(before.masks())) {
                return false;
            }
            hasEffect |= !after.equals(before);
        }
        return hasEffect;
    }
}
