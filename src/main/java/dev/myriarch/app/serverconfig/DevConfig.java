package dev.myriarch.app.serverconfig;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.settings.Section;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Section {@code dev}: read by {@code myriarchd dev} only.
 *
 * @param dataDir empty: the state folder of the user
 * @param postgresPort 0: any free one
 * @param seedEnrollmentToken empty: one is made
 * @param installBundleDir folder with installer bundles that the developer built
 */
public record DevConfig(
        Optional<Path> dataDir,
        int postgresPort,
        Secret seedEnrollmentToken,
        Optional<Path> installBundleDir) {
    static DevConfig decode(Section section) {
        return new DevConfig(
                section.path("dataDir"),
                section.integer("postgresPort", 0, 0, 65_535),
                section.secret("seedEnrollmentToken"),
                section.path("installBundleDir"));
    }
}
