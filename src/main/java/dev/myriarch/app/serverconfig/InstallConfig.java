package dev.myriarch.app.serverconfig;

import dev.myriarch.lib.settings.Section;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Section {@code install}.
 *
 * @param platforms as in {@code linux/amd64}
 */
public record InstallConfig(
        boolean enabled,
        Duration grantTtl,
        String bundleSourceBaseUrl,
        String bundleVersion,
        String bundleRepository,
        Optional<Path> bundlePublicKeyFile,
        Optional<Path> bundleDir,
        Optional<Path> caFile,
        List<String> platforms) {
    public InstallConfig {
        platforms = List.copyOf(platforms);
    }

    static InstallConfig decode(Section section) {
        return new InstallConfig(
                section.bool("enabled", true),
                section.duration("grantTtl", "1h", "1m", "24h"),
                section.text("bundleSourceBaseUrl", ""),
                section.text("bundleVersion", ""),
                section.text("bundleRepository", ""),
                section.path("bundlePublicKeyFile"),
                section.path("bundleDir"),
                section.path("caFile"),
                section.texts("platforms", List.of("linux/amd64", "linux/arm64", "windows/amd64")));
    }
}
