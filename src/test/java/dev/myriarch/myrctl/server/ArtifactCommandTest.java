package dev.myriarch.myrctl.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.gen.view.ArtifactListView;
import org.junit.jupiter.api.Test;

final class ArtifactCommandTest {
    @Test
    void prefetchPrintsTheStateOfEachFile() {
        String response =
                """
                {"items": [
                  {"filename": "a.tar.gz", "status": "pending"},
                  {"filename": "b.tar.gz", "status": "ready"},
                  {"filename": "c.tar.gz", "status": "failed", "error": "the mirror has no file"}]}
                """;

        assertThat(ArtifactCommand.states(new ArtifactListView(Json.read(response))).lines())
                .containsExactly(
                        "a.tar.gz: pending; the Artifacts page shows the result",
                        "b.tar.gz: ready",
                        "c.tar.gz: failed: the mirror has no file");
    }
}
