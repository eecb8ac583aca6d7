package dev.myriarch.fleet.gitops.sync;

import java.util.Optional;

/** The settings want nothing to be read: what was applied last stays. */
public final class NoRepository implements RepositorySource {
    private static final String REASON = "none: gitops.enabled is false";

    @Override
    public String description() {
        return REASON;
    }

    @Override
    public Fetch fetch(Optional<String> known, Optional<String> since) {
        return new Fetch.Failed(REASON);
    }
}
