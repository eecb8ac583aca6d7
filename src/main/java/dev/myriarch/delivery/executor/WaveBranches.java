package dev.myriarch.delivery.executor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The branches of one wave in one direction. Their names are how requests are found again. */
record WaveBranches(UUID rollout, int wave, boolean isBack) {
    private static final String BACK = "-rollback";
    private static final int MOST_REQUESTS = 50;

    /** What the names of all branches of a rollout begin with. */
    static String prefix(UUID rollout) {
        return "myriarch/rollout-%s/".formatted(rollout);
    }

    static boolean leadsBack(String branch) {
        return branch.contains(BACK);
    }

    /** The branch of the first, second, … request. */
    String name(int number) {
        return prefix(rollout)
                + "wave-"
                + wave
                + (isBack ? BACK : "")
                + (number == 1 ? "" : "-" + number);
    }

    /** The oldest first. */
    List<MergeRequest> requests(Forge forge) {
        List<MergeRequest> requests = new ArrayList<>();
        Optional<MergeRequest> next = forge.find(name(1));
        while (next.isPresent() && requests.size() < MOST_REQUESTS) {
            requests.add(next.get());
            next = forge.find(name(requests.size() + 1));
        }
        return requests;
    }
}
