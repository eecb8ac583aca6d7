package dev.myriarch.fleet.agent.drift;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.ConfigProof.Result;
import dev.myriarch.lib.base.GoDuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Random values, with a fixed seed, in the spellings of an author and of a collector. */
class EffectiveConfigComparatorPropertyTest {
    private static final int RUNS = 500;

    private final Random random = new Random(55);

    private static ConfigProof compare(String offered, String reported) {
        String config = "exporters: {e: {%s}}\n";
        return EffectiveConfigComparatorTest.compare(
                config.formatted(offered), config.formatted(reported));
    }

    private static void expect(Result result, String offered, Object reported) {
        assertThat(compare("k: '%s'".formatted(offered), "k: '%s'".formatted(reported)).result())
                .as("%s reported as %s", offered, reported)
                .isEqualTo(result);
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String reference(int depth) {
        String inner = depth > 0 && random.nextBoolean() ? reference(depth - 1) : "7";
        return pick("${env:A:-%s}", "${file:/etc/%s.txt}", "${env:A_%s}").formatted(inner);
    }

    @Test
    void aSizeEqualsItsBytesAndNoOtherNumber() {
        for (int run = 0; run < RUNS; run++) {
            int count = 1 + random.nextInt(4000);
            int power = 1 + random.nextInt(3);
            boolean binary = random.nextBoolean();
            String unit = "KMG".charAt(power - 1) + (binary ? "iB" : "B");
            unit = pick(unit, unit.toLowerCase(Locale.ROOT), unit.toUpperCase(Locale.ROOT));
            long bytes = count * (long) Math.pow(binary ? 1024 : 1000, power);
            expect(Result.VERIFIED, count + pick("", " ") + unit, bytes);
            expect(Result.VERIFIED, reference(3) + unit, bytes);
            expect(Result.DIFFERS, count + unit, bytes + 1);
        }
    }

    @Test
    void aDurationEqualsItsCanonicalFormAndNoOther() {
        for (int run = 0; run < RUNS; run++) {
            String unit = pick("us", "ms", "s", "m", "h");
            String offered = (1 + random.nextInt(5000)) + unit;
            Duration duration = GoDuration.parse(offered).orElseThrow().toDuration();
            expect(Result.VERIFIED, offered, GoDuration.format(duration));
            expect(Result.VERIFIED, reference(3) + unit, GoDuration.format(duration));
            expect(Result.DIFFERS, offered, GoDuration.format(duration.plusSeconds(1)));
        }
    }

    @Test
    void aTextWithReferencesMatchesWhateverTheyResolveTo() {
        for (int run = 0; run < RUNS; run++) {
            StringBuilder offered = new StringBuilder();
            StringBuilder reported = new StringBuilder();
            for (int part = 1 + random.nextInt(5); part > 0; part--) {
                boolean literal = random.nextBoolean();
                String text = pick("a", "eu-1", "/", ":80", "$", "}", "${x}", "");
                offered.append(literal ? text.replace("$", "$$") : reference(3));
                reported.append(text);
            }
            expect(Result.VERIFIED, offered.toString(), reported);
        }
    }

    @Test
    void aWordOfAnUnknownSettingNeverDiffers() {
        for (int run = 0; run < RUNS; run++) {
            String word = "w" + Integer.toString(random.nextInt(1 << 20), 36);
            expect(Result.UNKNOWN, word, pick("x" + word, word + "_v2", "7", "true", "1s", "a:80"));
        }
    }

    @Test
    void headersMatchInEitherFormAndAnyOrder() {
        for (int run = 0; run < RUNS; run++) {
            List<String> names =
                    new ArrayList<>(
                            List.of(
                                    "Authorization",
                                    "api-key",
                                    "X-Scope-OrgID",
                                    "x-team",
                                    "dd-api-key"));
            Collections.shuffle(names, random);
            List<String> sent = new ArrayList<>(names.subList(0, 1 + random.nextInt(4)));
            String offered = headers(sent, pick("s3cr3t-v4lue", "Bearer ${env:KEY}"));
            Collections.shuffle(sent, random);
            ConfigProof proof = compare(offered, headers(sent, "[REDACTED]"));
            assertThat(proof.result()).as("%s: %s", offered, proof).isEqualTo(Result.VERIFIED);
            sent.set(0, names.getLast());
            assertThat(compare(offered, headers(sent, "[REDACTED]")).result())
                    .as(offered)
                    .isIn(Result.DIFFERS, Result.LEFT_OUT);
        }
    }

    private String headers(List<String> names, String value) {
        boolean list = random.nextBoolean();
        String entry = list ? "{name: %s, value: '%s'}" : "%s: '%s'";
        String entries =
                String.join(
                        ", ", names.stream().map(name -> entry.formatted(name, value)).toList());
        return list ? "headers: [" + entries + "]" : "headers: {" + entries + "}";
    }
}
