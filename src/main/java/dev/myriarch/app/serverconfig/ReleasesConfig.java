package dev.myriarch.app.serverconfig;

import dev.myriarch.lib.settings.SecretFile;
import dev.myriarch.lib.settings.Section;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Section {@code releases}.
 *
 * @param fixtureDir takes the place of the source, for tests and where no network is
 * @param distributions that are followed
 * @param minVersion older releases are left out at the first look; empty: none
 */
public record ReleasesConfig(
        boolean enabled,
        Source source,
        List<String> distributions,
        Optional<Path> fixtureDir,
        Duration pollInterval,
        boolean includePrereleases,
        String minVersion) {

    /** The forge that publishes the releases. */
    public record Source(
            String githubApiUrl,
            String rawBaseUrl,
            Repositories repositories,
            Optional<SecretFile> tokenFile) {}

    /**
     * Each as {@code owner/name}.
     *
     * @param releases with the binaries
     * @param core with the changelog of the core
     * @param contrib with that of the contributed components
     */
    public record Repositories(String releases, String core, String contrib) {}

    public ReleasesConfig {
        distributions = List.copyOf(distributions);
    }

    static ReleasesConfig decode(Section section) {
        return new ReleasesConfig(
                section.bool("enabled", true),
                new Source(
                        section.text("githubApiUrl", "https://api.github.com"),
                        section.text("rawBaseUrl", "https://raw.githubusercontent.com"),
                        new Repositories(
                                section.text(
                                        "releasesRepo",
                                        "open-telemetry/opentelemetry-collector-releases"),
                                section.text("coreRepo", "open-telemetry/opentelemetry-collector"),
                                section.text(
                                        "contribRepo",
                                        "open-telemetry/opentelemetry-collector-contrib")),
                        section.secretFile("tokenFile")),
                section.texts("distributions", List.of("otelcol-contrib", "opampsupervisor")),
                section.path("fixtureDir"),
                section.duration("pollInterval", "1h", "1m", "720h"),
                section.bool("includePrereleases", false),
                section.text("minVersion", "0.120.0"));
    }
}
