package dev.myriarch.myrctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.gen.view.RolloutChangeView;
import dev.myriarch.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** What a long diff loses when it is printed for people. */
final class DiffTextTest {
    @Test
    void shortDiffKeepsItsLongLine() {
        String diff = "+a: " + "x".repeat(7_000) + "\n";

        assertThat(DiffText.shortened(diff, "--full")).isEqualTo(diff);
    }

    @Test
    void planOfAnActionSaysWhatItCutAndHowToSeeIt() {
        Value change =
                new Value.Mapping(
                        Map.of("agents", Value.of(2), "diff", Value.of("+" + "😀".repeat(9_000))));

        assertThat(DiffText.of(new RolloutChangeView(change)).lines())
                .containsExactly(
                        "--- now: 2 agents",
                        "+++ then: 2 agents",
                        "+" + "😀".repeat(119) + "… (8881 more characters)",
                        "(1 long value cut; --dry-run --output json shows the whole diff)");
    }

    @Test
    void keepsEveryOtherLineBetweenLongListsAndCountsTheirItems() {
        Random random = Seeds.random();
        List<String> others =
                List.of(
                        "+  key: a\n",
                        "-  - removed\n",
                        "+  - context: log\n",
                        "+    - deeper\n",
                        "   - kept\n");
        StringBuilder diff = new StringBuilder();
        StringBuilder expected = new StringBuilder();
        for (int list = 0; list < 50; list++) {
            int items = random.nextInt(100, 200);
            String other = others.get(random.nextInt(others.size()));
            diff.append("+  - set(a, b)\n".repeat(items)).append(other);
            expected.append("+  - set(a, b)\n+  - … (%d more items)\n".formatted(items - 1))
                    .append(other);
        }

        assertThat(DiffText.shortened(diff.toString(), "--full"))
                .isEqualTo(expected + "(50 long values cut; --full shows the whole diff)\n");
    }
}
