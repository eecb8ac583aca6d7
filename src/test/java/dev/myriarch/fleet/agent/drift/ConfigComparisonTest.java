package dev.myriarch.fleet.agent.drift;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.drift.ConfigComparison.Change;
import dev.myriarch.fleet.agent.drift.ConfigComparison.Counts;
import dev.myriarch.fleet.agent.drift.ConfigComparison.Kind;
import dev.myriarch.fleet.agent.drift.ConfigComparison.Mode;
import dev.myriarch.fleet.agent.drift.ConfigComparison.Row;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.ConfigText;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.testing.TestRedactor;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConfigComparisonTest {
    private static final SecretRedactor REDACTOR = TestRedactor.create();
    private static final ConfigHash HASH = ConfigHash.of(new byte[] {1});
    private static final Set<Kind> DIFFERENCES = Set.of(Kind.CHANGED, Kind.REMOVED, Kind.ADDED);

    private final Random random = new Random(57);

    static ConfigComparison drift(String offer, String report) {
        return ConfigComparison.drift(HASH, offer, HASH, REDACTOR.redactConfig(report), REDACTOR);
    }

    static boolean marksDifference(ConfigComparison comparison) {
        return comparison.rows().stream().map(Row::kind).anyMatch(DIFFERENCES::contains);
    }

    private static Stream<String> shown(ConfigComparison comparison) {
        return comparison.rows().stream()
                .map(row -> row.kind() + "|" + row.from().orElse("") + "|" + row.to().orElse(""));
    }

    @Test
    void sortsKeysAndMarksWhatTheCollectorAddsAndOmits() {
        ConfigComparison comparison =
                drift("b: {t: 90s, gone: x, l: [{k: 1}]}", "b: {l: [{k: 1, a: 2}], t: 1m30s}");

        assertThat(shown(comparison))
                .containsExactly(
                        "SAME|b:|b:",
                        "OMITTED|  gone: x|",
                        "SAME|  l:|  l:",
                        "EXTRA||    - a: 2",
                        "SAME|    - k: 1|      k: 1",
                        "SAME|  t: 90s|  t: 1m30s");
        assertThat(comparison.counts()).isEqualTo(new Counts(0, 1, 1));
    }

    @Test
    void exactComparisonCountsChangedRemovedAndAddedValues() {
        ConfigComparison comparison =
                ConfigComparison.exact("{a: 1, b: x, l: [{k: 1}]}", "{a: 2, l: [{k: 0}, {k: 1}]}");

        assertThat(comparison.counts()).isEqualTo(new Counts(1, 1, 1));
        assertThat(comparison.changes()).containsExactly(new Change("a", "1", "2"));
    }

    @Test
    void comparesLinesWhenOneSideIsNotYaml() {
        ConfigComparison comparison = drift("a: 1\n", "a: 1\nb: [\n");

        assertThat(comparison.mode()).isEqualTo(Mode.TEXT);
        assertThat(shown(comparison)).containsExactly("SAME|a: 1|a: 1", "ADDED||b: [");
    }

    @Test
    void returnsTheVerdictWithoutRowsAboveALimit() {
        String notice = new String(OversizedReport.notice(9, 8), StandardCharsets.UTF_8);
        String longText = "#" + " ".repeat(ConfigComparison.MAX_CHARACTERS) + "\na: 1\n";
        String manyLines = "[\n".repeat(ConfigComparison.MAX_ROWS + 1);

        for (String report : new String[] {notice, longText, manyLines}) {
            ConfigComparison comparison =
                    ConfigComparison.drift(HASH, "a: 1", HASH, report, REDACTOR);
            assertThat(comparison.mode()).isEqualTo(Mode.TOO_LARGE);
            assertThat(comparison.rows()).isEmpty();
            assertThat(comparison.proof()).isPresent();
        }
    }

    @Test
    void rowsOfRandomTreesAgreeWithTheVerdictAndKeepBothSidesWhole() {
        for (int run = 0; run < 500; run++) {
            String left = "exporters: {e: {a: %s}}".formatted(tree(3));
            String right = "exporters: {e: {a: %s}}".formatted(tree(3));
            ConfigComparison drift = drift(left, right);
            ConfigComparison exact = ConfigComparison.exact(left, right);

            assertThat(marksDifference(drift))
                    .as("%s / %s", left, right)
                    .isEqualTo(drift.proof().orElseThrow().result() == ConfigProof.Result.DIFFERS);
            assertThat(marksDifference(exact))
                    .as("%s / %s", left, right)
                    .isEqualTo(!ConfigText.parse(left).equals(ConfigText.parse(right)));
            for (ConfigComparison each : new ConfigComparison[] {drift, exact}) {
                assertThat(side(each, Row::from)).isEqualTo(ConfigText.parse(left));
                assertThat(side(each, Row::to)).isEqualTo(ConfigText.parse(right));
            }
        }
    }

    private static Optional<Value.Mapping> side(
            ConfigComparison comparison, Function<Row, Optional<String>> side) {
        return ConfigText.parse(
                comparison.rows().stream()
                        .flatMap(row -> side.apply(row).stream())
                        .collect(Collectors.joining("\n")));
    }

    private String tree(int depth) {
        String[] leaves = {"1", "2", "3", "5s", "x", "null", "{}", "[]", "\"a\\nb\""};
        return switch (depth == 0 ? 0 : random.nextInt(5)) {
            case 0 -> leaves[random.nextInt(leaves.length)];
            case 1 -> "[%s, %s, %s]".formatted(tree(0), tree(0), tree(0));
            case 2 -> "[%s, %s]".formatted(tree(depth - 1), tree(depth - 1));
            default ->
                    "{a: %s, %s: %s}"
                            .formatted(
                                    tree(depth - 1),
                                    random.nextBoolean() ? "b" : "c",
                                    tree(depth - 1));
        };
    }
}
