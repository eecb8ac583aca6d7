package dev.myriarch.delivery.rollout;

import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Follows {@code rollout.after} from a fleet to those that wait for it. Pure. */
public final class LaterStages {
    private LaterStages() {}

    /** The fleets that wait for this one, also through others; sorted. */
    public static Set<String> of(Snapshot active, String fleet) {
        Set<String> later = new TreeSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(fleet));
        while (!open.isEmpty()) {
            String upstream = open.remove();
            for (Fleet each : active.fleets()) {
                if (each.upstreams().contains(upstream) && later.add(each.name())) {
                    open.add(each.name());
                }
            }
        }
        return later;
    }
}
