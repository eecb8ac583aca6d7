package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.testing.QuickstartCopy;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DevServerPgTest {
    @Test
    void metricsAndProbesGetTheListenerThatTheSettingsName(@TempDir Path folder)
            throws IOException {
        Path repository = QuickstartCopy.in(folder.resolve("repository")).folder();
        Path file = folder.resolve("myriarchd.yaml");
        try (TestDatabase database = TestDatabase.create()) {
            Files.writeString(
                    file,
                    "{server: {metricsListenAddr: '127.0.0.1:0'}, database: {dsn: '%s'}}"
                            .formatted(MigrateCommandPgTest.dsn(database.url())));
            try (DevServer server = ServerInTest.start(file, repository)) {
                String address = server.metricsAddress().orElseThrow();
                assertThat(get(address + "/metrics")).contains("# TYPE myriarch_");
                assertThat(get(address + "/healthz"))
                        .isEqualTo(get(server.url().getAuthority() + "/healthz"));
                assertThat(get(address + "/readyz"))
                        .isEqualTo(get(server.url().getAuthority() + "/readyz"));
            }
        }
    }

    private static String get(String address) throws IOException {
        try (InputStream body = URI.create("http://" + address).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
