package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiffMaskingTest {
    @TempDir private Path folder;

    @Test
    void everyFormatNamesALossAsAWarningAndAGainAsNone() {
        starter("a", "secrets");
        starter("b", "cards");

        assertThat(CommandRun.in(folder, "diff", "a/gitops", "b/gitops").err())
                .contains(
                        "! linux-hosts: masking lost: logs: mask no longer finds secrets\n",
                        "\nlinux-hosts: masking gained: logs: mask now finds cards\n");
        assertThat(CommandRun.in(folder, "diff", "a/gitops", "b/gitops", "-o", "markdown").out())
                .containsSubsequence("> ⚠️ linux", "mask no longer finds secrets", "<details>");
        String json = CommandRun.in(folder, "diff", "a/gitops", "b/gitops", "-o", "json").out();
        assertThat(Json.read(json).at("maskingChanges").elementsOrEmpty().getFirst())
                .isEqualTo(
                        Json.read(
                                """
                                {"kind": "lost", "signal": "logs", "processor": "transform/mask",
                                 "message": "logs: mask no longer finds secrets", "fleets": ["linux-hosts"]}
                                """));
    }

    private void starter(String name, String find) {
        CommandRun.in(folder, "init", name, "--gateway", "gateway.example.com:4317");
        String add = "add step mask --blueprint linux-host --param find=" + find;
        CommandRun run = CommandRun.in(folder.resolve(name), add.split(" "));
        assertThat(run.exitCode()).as(run.transcript()).isZero();
    }
}
