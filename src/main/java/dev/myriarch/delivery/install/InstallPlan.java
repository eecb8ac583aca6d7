package dev.myriarch.delivery.install;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Objects;

/**
 * What one new host is to install. It is data: the installer checks every value and runs none.
 *
 * @param endpoint where the agents of the host reach the server
 * @param installUpdater whether the host gets the updater as well
 */
public record InstallPlan(
        String fleet,
        Source source,
        String endpoint,
        File collector,
        File supervisor,
        boolean installUpdater) {
    public InstallPlan {
        Objects.requireNonNull(fleet, "fleet");
        Objects.requireNonNull(source, "source");
        Objects.requireNonNull(endpoint, "endpoint");
        Objects.requireNonNull(collector, "collector");
        Objects.requireNonNull(supervisor, "supervisor");
    }

    /** Where the version comes from. */
    public enum Source implements LowerCaseEnum {
        GIT,
        UI,
        /** A rollout is under way, and a new host begins where the others did. */
        ROLLOUT,
        REQUEST
    }

    /**
     * @param grant bearer token for the URL, and for those of its checksum and signature
     */
    public record File(SemanticVersion version, String url, Secret grant) {
        public File {
            Objects.requireNonNull(version, "version");
            Objects.requireNonNull(url, "url");
            Objects.requireNonNull(grant, "grant");
        }
    }
}
