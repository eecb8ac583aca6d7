package dev.myriarch.sim.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.sim.torture.Torture;
import dev.myriarch.testing.DevServer;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Our server passes every case of docs/reference/opamp-torture.md. */
class TortureScenarioTest {
    private static final int MAX_MESSAGE_BYTES = 4 << 20;

    @TempDir private Path folder;

    @Test
    void ourServerFailsInNoCase() throws Exception {
        try (DevServer server =
                DevServer.start(Path.of("examples/quickstart"), folder.resolve("state"), 0)) {
            Target target =
                    new Target(
                            URI.create("ws://127.0.0.1:" + server.port() + "/v1/opamp"),
                            Optional.of(new Secret(server.enrollmentToken())),
                            SSLContext.getDefault());

            List<Torture.Row> rows = Torture.run(target, MAX_MESSAGE_BYTES, 200, _ -> {});

            assertThat(rows).hasSizeGreaterThanOrEqualTo(18);
            assertThat(rows).allMatch(row -> row.result().equals("pass"));
        }
    }
}
