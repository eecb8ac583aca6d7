package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
                .containsSubsequence(
                        "> ⚠️ linux", "mask no longer finds secrets", "masking gained");
        String json = CommandRun.in(folder, "diff", "a/gitops", "b/gitops", "-o", "json").out();
        assertThat(Json.read(json).at("maskingChanges").elementsOrEmpty().getFirst())
                .isEqualTo(
                        Json.read(
                                """
                                {"kind": "lost", "signal": "logs", "processor": "transform/mask",
                                 "message": "logs: mask no longer finds secrets", "fleets": ["linux-hosts"]}
                                """));
    }

    @Test
    void textAndCommentBeginWithTheSteps() throws IOException {
        starter("a", "secrets,cards");
        starter("b", "cards");
        String find = "-   find: [secrets, cards]\n+   find: [cards]\n";
        String steps =
                "changed steps in linux-hosts:\n  logs: mask@2\n"
                        + find
                        + "  traces: mask@2\n"
                        + find;

        assertThat(onTerminal("diff a/gitops b/gitops")).startsWith(steps).doesNotContain("@@");
        assertThat(onTerminal("diff a/gitops b/gitops -o markdown"))
                .containsSubsequence("###", steps, "⚠️")
                .doesNotContain("<details>");
        assertThat(CommandRun.in(folder, "diff", "a/gitops", "b/gitops").out())
                .isEqualTo(onTerminal("diff a/gitops b/gitops"));
        assertThat(onTerminal("diff a/gitops b/gitops --full"))
                .startsWith(steps + "\n--- base")
                .contains("replace_pattern");
        assertThat(CommandRun.in(folder, "diff", "a/gitops", "b/gitops", "-o", "json").err())
                .startsWith("! linux-hosts: masking lost: logs: mask no longer finds secrets\n");

        Path fleet = folder.resolve("b/gitops/fleets/linux-hosts.yaml");
        Files.writeString(
                fleet, Files.readString(fleet).replace("gateway.example", "other.example"));
        for (String format : new String[] {"text", "markdown"}) {
            assertThat(onTerminal("diff a/gitops b/gitops -o " + format))
                    .containsSubsequence(steps, "endpoint: other.example")
                    .doesNotContain("replace_pattern");
        }
    }

    @Test
    void addChangeDeclaresALossAlsoWithoutSelfTelemetry() throws IOException {
        for (String side : List.of("a", "b")) {
            starter(side, side.equals("a") ? "secrets,cards" : "cards");
            Path fleet = folder.resolve(side + "/gitops/fleets/linux-hosts.yaml");
            Files.writeString(
                    fleet, Files.readString(fleet).replaceFirst("  selfTelemetry: .*\n", ""));
        }

        CommandRun run =
                CommandRun.in(
                        folder.resolve("b"), "add", "change", "--base", "../a/gitops", "--dry-run");

        assertThat(run.out())
                .as(run.transcript())
                .contains("{processor: transform/mask, signal: logs, effect: leavesPath}");
    }

    private String onTerminal(String command) {
        return CommandRun.typing(folder, Map.of(), "", command.split(" ")).out();
    }

    private void starter(String name, String find) {
        CommandRun.in(folder, "init", name, "--gateway", "gateway.example.com:4317");
        String add = "add step mask --blueprint linux-host --param find=" + find;
        CommandRun run = CommandRun.in(folder.resolve(name), add.split(" "));
        assertThat(run.exitCode()).as(run.transcript()).isZero();
    }
}
