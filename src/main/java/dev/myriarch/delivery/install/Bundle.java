package dev.myriarch.delivery.install;

import java.time.Instant;
import java.util.Objects;

/** An archive with the installer of one platform, and how far it is on this replica. */
public record Bundle(BundleName name, State state) {
    public Bundle {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(state, "state");
    }

    /** How far it is. */
    public sealed interface State {
        /** Nobody fetched it yet. */
        record Pending() implements State {}

        record Preparing() implements State {}

        /** It was checked, and hosts get it. */
        record Ready(String sha256, long bytes) implements State {
            public Ready {
                Objects.requireNonNull(sha256, "sha256");
            }
        }

        /**
         * @param reason for people
         */
        record Failed(String reason, Instant at) implements State {
            public Failed {
                Objects.requireNonNull(reason, "reason");
                Objects.requireNonNull(at, "at");
            }
        }
    }
}
