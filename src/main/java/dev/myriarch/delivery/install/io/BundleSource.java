package dev.myriarch.delivery.install.io;

import dev.myriarch.delivery.install.BundleName;
import dev.myriarch.delivery.install.Bundles;
import dev.myriarch.distribution.artifact.io.FetchException;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.files.CacheDirectory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Where installer bundles come from. Thread-safe. */
public interface BundleSource {
    /** What there is now; never waits for a network. */
    Offer offer();

    /** Puts a bundle into the cache, after everything about it was checked. */
    CacheDirectory.Kept fetch(BundleName name) throws FetchException;

    /**
     * @param version of all bundles
     * @param reason code of why there are none; empty when there are
     * @param stamps by bundle: another text means another content under the same name
     */
    record Offer(
            Bundles.Origin origin,
            Optional<SemanticVersion> version,
            String reason,
            Map<BundleName, String> stamps) {
        public Offer {
            Objects.requireNonNull(origin, "origin");
            Objects.requireNonNull(reason, "reason");
            stamps = Map.copyOf(stamps);
        }

        static Offer nothing(Bundles.Origin origin, String reason) {
            return new Offer(origin, Optional.empty(), reason, Map.of());
        }

        /** By platform. */
        List<BundleName> names() {
            return stamps.keySet().stream()
                    .sorted(Comparator.comparing(name -> name.platform().toString()))
                    .toList();
        }
    }

    /** Of a server that was built from source. */
    static BundleSource none() {
        return new BundleSource() {
            @Override
            public Offer offer() {
                return Offer.nothing(Bundles.Origin.NONE, Bundles.LOCAL_BUILD);
            }

            @Override
            public CacheDirectory.Kept fetch(BundleName name) {
                throw new IllegalArgumentException("there is no bundle " + name);
            }
        };
    }
}
