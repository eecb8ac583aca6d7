package dev.myriarch.fleet.assignment.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RevertedSettingsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {a: 1}                | {a: 2}                | {a: 2, b: 1}                  | a
                    {a: 1}                | {a: 2}                | {a: 1, b: 1}                  | ''
                    {a: 1}                | {a: 2}                | {a: 3}                        | ''
                    {a: 60s}              | {a: 1s}               | {a: 1000ms}                   | a
                    {a: 60s}              | {a: 1s}               | {a: 1m}                       | ''
                    {a: 1}                | {a: 2}                | {a: 2.0}                      | a
                    {a: 1GiB}             | {a: 1MiB}             | {a: 1048576}                  | a
                    {a: false}            | {a: true}             | {a: "true"}                   | a
                    {a: 1, b: 1}          | {a: 2, b: 2}          | {a: 1, b: 2}                  | b
                    {a: 1, b: 1}          | {b: 1}                | {b: 2}                        | a
                    {b: 1}                | {b: 1, f: {x: 1}}     | {b: 1, f: {x: 1, y: 1}}       | f::x
                    {b: 1}                | {b: 1, f: {x: 1}}     | {b: 1, f: {x: 2}}             | ''
                    {b: 1}                | {b: 1, f: {}}         | {b: 1, f: {x: 2}}             | f
                    {f: {x: 1}}           | {f: {}}               | {f: {y: 1}}                   | f::x
                    {l: [a]}              | {l: [f, a]}           | {l: [f, a, b]}                | l
                    {l: [a]}              | {l: [f, a]}           | {l: [a, b]}                   | ''
                    {l: [a, b]}           | {l: [a]}              | {l: [a, c]}                   | l
                    {f: {x: 1, y: 1}}     | {f: {y: 1}}           | {g: {y: 1}}                   | f::x
                    {f: {x: 1, y: 1}}     | {f: {y: 1}}           | {f: null}                     | f::x
                    {l: [a, b]}           | {l: [a]}              | {}                            | l
                    {a: 1}                | {a: 2}                | {a: "${env:A}"}               | a
                    {a: 1}                | {a: "${env:B}"}       | {a: "${env:A}"}               | ''
                    {l: [a]}              | {l: [b]}              | {l: [c]}                      | ''
                    {l: [a, b]}           | {l: [b, a]}           | {l: [b, c, a]}                | l
                    {l: [a, b]}           | {l: [b, a]}           | {l: [a, c, b]}                | ''
                    {l: [{n: j, i: 60}]}  | {l: [{n: j, i: 1}]}   | {l: [{n: j, i: 1, t: 5}]}     | l
                    {l: [{n: j, i: 60}]}  | {l: [{n: j, i: 1}]}   | {l: [{n: j, i: 30}]}          | ''
                    {s: "a\\nb"}          | {s: "a\\nx"}          | {s: "c\\na\\nx"}               | s
                    """)
    void namesWhatALaterCommitStillHasOfTheChange(
            String good, String bad, String later, String expected) {
        assertThat(String.join(" ", RevertedSettings.remaining(yaml(good), yaml(bad), yaml(later))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {a: 1, b: 1} | {a: 2, b: 2}        | {a: 2, b: 2, c: 1}          | true
                    {a: 1, b: 1} | {a: 2, b: 2}        | {a: 2, b: 1}                | false
                    {a: 1, b: 1} | {a: 2}              | {a: 2, b: 1}                | false
                    {a: 1, b: 1} | {a: 1}              | {a: 1, b: 2}                | false
                    {l: [a]}     | {l: [a, f]}         | {l: [b, a, f]}              | true
                    {l: [a, b]}  | {l: [a]}            | {l: [a, c]}                 | true
                    {l: [a, b]}  | {l: [b, a]}         | {l: [b, c, a]}              | true
                    {l: [a, b]}  | {l: [b, a]}         | {l: [a, c, b]}              | false
                    {l: []}      | {l: [{k: a, v: 1}]} | {l: [{k: b}, {k: a, v: 1}]} | true
                    {l: []}      | {l: [{k: a, v: 1}]} | {l: [{k: a, v: 2}]}         | false
                    {processors: {batch: {t: 1}}} | {processors: {batch: {t: 2}}} | {processors: {batch/x: {t: 2}}} | true
                    """)
    void changeRemainsWholeUnlessAPartOfItIsEdited(
            String good, String bad, String later, boolean expected) {
        assertThat(RevertedSettings.remainsWhole(yaml(good), yaml(bad), yaml(later)))
                .isEqualTo(expected);
    }

    @Test
    void randomChangeRemainsWholeExactlyIfEachChangedKeyKeepsItsValue() {
        Random random = new Random(Seeds.get());
        for (int run = 0; run < 500; run++) {
            List<Value> configs =
                    Stream.generate(() ->
                                    yaml(
                                            "{a: %d, b: %d, c: {d: %d}}"
                                                    .formatted(
                                                            random.nextInt(3),
                                                            random.nextInt(3),
                                                            random.nextInt(3))))
                            .limit(3)
                            .toList();
            Value good = configs.get(0);
            Value bad = configs.get(1);
            Value later = configs.get(2);

            assertThat(RevertedSettings.remainsWhole(good, bad, later))
                    .as("%s", configs)
                    .isEqualTo(
                            !good.equals(bad)
                                    && Stream.of("a", "b", "c")
                                            .allMatch(key ->
                                                    bad.at(key).equals(good.at(key))
                                                            || bad.at(key).equals(later.at(key))));
        }
    }

    @Test
    void unrelatedSettingNeitherHidesTheChangeNorCountsAsIt() {
        Random random = Seeds.random();
        for (int round = 0; round < 3000; round++) {
            Value good = tree(random, 3);
            Value bad = tree(random, 3);
            String both = good + " " + bad;
            Value before = with(good, 1);
            Value reverted = with(bad, 1);

            assertThat(RevertedSettings.remaining(before, reverted, with(good, 2)))
                    .as(both)
                    .isEmpty();
            assertThat(RevertedSettings.remaining(before, reverted, with(bad, 2)).isEmpty())
                    .as(both)
                    .isEqualTo(good.equals(bad));
        }
    }

    private static Value with(Value changed, int other) {
        return new Value.Mapping(Map.of("changed", changed, "other", Value.of(other)));
    }

    private static Value tree(Random random, int depth) {
        return switch (random.nextInt(depth == 0 ? 2 : 5)) {
            case 0 -> Value.of(random.nextInt(3));
            case 1 -> Value.ofNull();
            case 2 ->
                    new Value.Sequence(
                            Stream.generate(() -> tree(random, depth - 1))
                                    .limit(random.nextInt(3))
                                    .toList());
            default ->
                    new Value.Mapping(
                            Stream.of("a", "b")
                                    .filter(_ -> random.nextBoolean())
                                    .collect(
                                            Collectors.toMap(
                                                    key -> key, _ -> tree(random, depth - 1))));
        };
    }

    static Value yaml(String text) {
        return YamlReader.read(text.getBytes(StandardCharsets.UTF_8), YamlLimits.defaults())
                .getFirst()
                .toValue();
    }
}
