package dev.myriarch.myrctl.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@link FileSelectionScenarioTest} compares the glob syntax with a real collector. */
final class FileSelectionTest {
    private static final FileSelection READ = new FileSelection.Read();

    private static FileSelection of(String receiver, String path) {
        return FileSelection.of(
                YamlReader.read(receiver, YamlLimits.defaults()).getFirst().toValue(),
                path,
                Map.of("env:DIR", "/srv", "env:LIST", "[/a/*.log, /b/*.log]"));
    }

    @Test
    void reasonNamesTheSetting() {
        String receiver = "{include: [/log/*.log], exclude: [/log/audit.*]}";

        assertThat(of(receiver, "/log/app.log")).isEqualTo(READ);
        assertThat(of(receiver, "/log/audit.log"))
                .isEqualTo(new FileSelection.NotRead("exclude has /log/audit.*"));
        assertThat(of(receiver, "/log/old/app.log"))
                .isEqualTo(new FileSelection.NotRead("include has only /log/*.log"));
    }

    @Test
    void referencesTakeTheTestsValueOrTheirDefault() {
        assertThat(of("include: ['${env:DIR:-/log}/*']", "/srv/a")).isEqualTo(READ);
        assertThat(of("include: ['${env:OTHER:-/log}/*']", "/log/a")).isEqualTo(READ);
        assertThat(of("include: ${env:LIST}", "/b/x.log")).isEqualTo(READ);
        assertThat(of("include: /a/*,/b/*", "/b/x.log")).isEqualTo(READ);
    }

    @Test
    void whatDependsOnTheHostIsUnknown() {
        assertThat(
                        List.of(
                                of("include: ['${env:OTHER}/*']", "/log/a"),
                                of("{include: [/log/*], exclude: '${env:OTHER}'}", "/log/a"),
                                of("include: [logs/*]", "/opt/logs/a"),
                                of("include: [/log/*]", "a.log")))
                .hasOnlyElementsOfType(FileSelection.Unknown.class);
    }

    @Test
    void windowsPathsIgnoreCaseAndExcludeNeedsBackslashes() {
        String path = "c:\\Logs\\App.log";

        assertThat(of("include: ['C:\\logs\\*.log']", path)).isEqualTo(READ);
        assertThat(of("{include: [C:/logs/*], exclude: [C:/logs/*]}", path)).isEqualTo(READ);
        assertThat(of("{include: [C:/logs/*], exclude: ['C:\\logs\\app.*']}", path))
                .isInstanceOf(FileSelection.NotRead.class);
    }

    @Test
    void malformedOrHugeGlobIsAnError() {
        for (String glob : List.of("/[a", "/[]", "/{a", "/a\\", "/" + "{a,b}".repeat(40))) {
            assertThatThrownBy(() -> of("include: ['%s']".formatted(glob), "/a"))
                    .isInstanceOf(PipelineException.class)
                    .hasMessageContaining("is not valid");
        }
    }
}
