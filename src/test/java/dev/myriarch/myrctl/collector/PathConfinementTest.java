package dev.myriarch.myrctl.collector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PathConfinementTest {
    @TempDir private Path scratch;

    private Value confined(String text) {
        return new PathConfinement(scratch).apply(Value.of(text));
    }

    @Test
    void pathsMoveInEverySpelling() {
        String root = scratch + "/root";

        assertThat(confined("/log/a")).isEqualTo(Value.of(root + "/log/a"));
        assertThat(scratch.resolve("root/log")).isDirectory();
        assertThat(confined("file:///a/%2E./b")).isEqualTo(Value.of("file://" + root + "/a/__/b"));
        assertThat(confined("stdout,/a(1)")).isEqualTo(Value.of("stdout," + root + "/a(1)"));
        assertThat(confined("${env:A:-/a}/b")).isEqualTo(Value.of(root + "/a/b"));
        assertThat(confined("/${env:A:-a}: b")).isEqualTo(Value.of(root + "/a: b"));
        assertThat(confined("${yaml:[/a]}")).isEqualTo(Value.ofTexts(List.of(root + "/a")));
    }

    @Test
    void otherValuesStay() {
        for (String text :
                List.of(
                        "/",
                        "stdout",
                        "a..b",
                        "http://a/b",
                        "${env:P:-4317}",
                        "[,/a]",
                        "f(\"/a\")")) {
            assertThat(confined(text)).isEqualTo(Value.of(text));
        }
    }

    @Test
    void noPathLeavesTheScratchDirectory() {
        List<String> parts = List.of("/", "/", "..", ".", "a", "../", scratch.toString());
        Random random = new Random(8);
        for (int round = 0; round < 500; round++) {
            StringBuilder path = new StringBuilder();
            random.ints(1 + random.nextInt(6), 0, parts.size())
                    .forEach(index -> path.append(parts.get(index)));
            path.append("x");

            String result = ((Value.Text) confined(path.toString())).value();

            assertThat(scratch.resolve(result).normalize()).as("%s", path).startsWithRaw(scratch);
        }
    }

    @Test
    void onlyAMissingFileIsExplained() {
        PathConfinement confinement = new PathConfinement(scratch);
        confinement.apply(Value.of("/log/access.log"));

        assertThat(confinement.restore(scratch + "/root/log/access.log does not exist"))
                .isEqualTo("/log/access.log does not exist")
                .matches(confinement::explains);
        assertThat(confinement.explains("/log/access.log is no valid glob")).isFalse();
        assertThat(confinement.explains("the function does not exist")).isFalse();
    }
}
