package dev.myriarch.delivery.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChangeSampleTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{a: 1} | {a: 2} | {a: 1, b: 1} | true",
                "{a: 1} | {a: 2} | {a: 3} | true",
                "{a: 1} | {a: 2} | {a: 2, b: 1} | false",
                "{a: 1, b: 1} | {a: 2, b: 2} | {a: 1, b: 2} | false",
                "{a: 1, b: 1} | {a: 1} | {a: 2} | false",
                "{a: 1, b: 1} | {a: 1} | {a: 2, b: 1} | true",
                "{l: [x]} | {l: [f, x]} | {l: [g, f, x]} | false",
                "{l: [x]} | {l: [f, x]} | {l: [g, x]} | true",
                "{l: [x, z]} | {l: [z, x]} | {l: [x, z]} | true",
                "{l: [x, z]} | {l: [z, x]} | {l: [z, x, f]} | false"
            })
    void aChangeIsUndoneWhenNoneOfItsValuesIsLeft(
            String before, String after, String later, boolean isUndone) {
        ChangeSample sample = ChangeSample.between(Optional.empty(), tree(before), tree(after));

        assertThat(sample.comparedWith(3, ChangeSample.values(tree(later), true)).undoneBy())
                .isEqualTo(isUndone ? 3 : 0);
    }

    private static Value tree(String yaml) {
        return YamlReader.read(yaml.getBytes(StandardCharsets.UTF_8), YamlLimits.defaults())
                .getFirst()
                .toValue();
    }
}
