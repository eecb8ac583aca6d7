package dev.myriarch.delivery.install;

import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The installer bundles of this replica. Thread-safe; never waits for a download. */
public interface Bundles {
    /** Why there are none: the server runs no release, or its folder is empty. */
    String LOCAL_BUILD = "local_build";

    String NO_BUNDLE = "no_bundle";

    /** What there is now. */
    Shelf shelf();

    /** Begins to fetch what is missing, unless that failed a moment ago; returns at once. */
    void prepare();

    /** Where bundles come from. */
    enum Origin implements LowerCaseEnum {
        RELEASE,
        /** A directory of the server's package, or of a development server. */
        DIRECTORY,
        NONE
    }

    /**
     * @param version of all of them
     * @param reason code of why there are none; empty when there are
     */
    record Shelf(
            Origin origin, Optional<SemanticVersion> version, String reason, List<Bundle> bundles) {
        public Shelf {
            Objects.requireNonNull(origin, "origin");
            Objects.requireNonNull(version, "version");
            Objects.requireNonNull(reason, "reason");
            bundles = List.copyOf(bundles);
        }

        public Optional<Bundle> find(String name) {
            return bundles.stream()
                    .filter(bundle -> bundle.name().toString().equals(name))
                    .findFirst();
        }

        Optional<Bundle> find(Platform platform) {
            return bundles.stream()
                    .filter(bundle -> bundle.name().platform().equals(platform))
                    .findFirst();
        }
    }
}
