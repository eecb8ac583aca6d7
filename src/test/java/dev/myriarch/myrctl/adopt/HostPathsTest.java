package dev.myriarch.myrctl.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HostPathsTest {
    private static final List<String> LAYOUTS =
            List.of(
                    ".yaml",
                    ".YML",
                    "/config.yaml",
                    "/etc/otelcol/config.yaml",
                    "/etc/opentelemetry/config.yaml",
                    "/etc/otelcol-contrib/gateway.yaml",
                    "/rootfs/opt/vendor/conf.d/config.yaml",
                    "/srv/shop/config.yaml",
                    "/C/Program Files/OpenTelemetry Collector/config.yaml");

    @Test
    void everyMixOfTheDocumentedLayoutsGivesTheHosts() {
        long seed = Seeds.get();
        Random random = new Random(seed);
        for (int round = 0; round < 500; round++) {
            List<String> hosts = new ArrayList<>();
            List<String> files = new ArrayList<>();
            for (int left = 1 + random.nextInt(5); left > 0; left--) {
                hosts.add("web-%d.example.com".formatted(left));
                files.add("hosts/" + hosts.getLast() + LAYOUTS.get(random.nextInt(LAYOUTS.size())));
            }
            assertThat(hosts(files.toArray(String[]::new)))
                    .as("seed %d: %s", seed, files)
                    .isEqualTo(hosts);
        }
    }

    @Test
    void directoriesThatGroupHostsAreNoHosts() {
        assertThat(hosts("h/eu/a/config.yaml", "h/eu/b/config.yaml", "h/us/c/config.yaml"))
                .containsExactly("a", "b", "c");
        assertThat(hosts("h/eu/a.yaml", "h/opt/b.yaml", "h/relay.yaml"))
                .containsExactly("a", "b", "relay");
    }

    @Test
    void anImportedDirectoryOrANamedFileCanBeOneHost() {
        assertThat(hosts("a/etc/otelcol/config.yaml", "b/config.yaml", "/var/tmp/c/config.yaml"))
                .containsExactly("a", "b", "c");
    }

    @Test
    void twoFilesOfOneHostIdentifyNoHost() {
        assertThat(hosts("h/a/etc/otelcol/logs.yaml", "h/a/etc/otelcol/metrics.yaml", "h/b.yaml"))
                .containsExactly("", "", "b");
    }

    private static List<String> hosts(String... files) {
        return HostPaths.of(Stream.of(files).map(Path::of).toList()).stream()
                .map(each -> each.orElse(""))
                .toList();
    }
}
