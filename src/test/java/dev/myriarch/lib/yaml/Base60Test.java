package dev.myriarch.lib.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class Base60Test {
    private static final Pattern MEANT =
            Pattern.compile("[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+(?:\\.[0-9_]*)?");

    @Test
    void itAcceptsWhatTheExpressionAccepts() {
        long seed = Seeds.get();
        Random random = new Random(seed);
        String characters = "+-0159_:::.x";
        int matching = 0;
        for (int i = 0; i < 200_000; i++) {
            StringBuilder text = new StringBuilder();
            for (int length = random.nextInt(9); length >= 0; length--) {
                text.append(characters.charAt(random.nextInt(characters.length())));
            }
            boolean expected = MEANT.matcher(text).matches();
            matching += expected ? 1 : 0;
            assertThat(Base60.matches(text.toString()))
                    .as("seed %d, %s", seed, text)
                    .isEqualTo(expected);
        }
        assertThat(matching).isPositive();
    }

    /** A regular expression descended a level for each colon, and ended the sync with it. */
    @Test
    void aTextOfAHundredThousandColonsIsWritten() {
        String text = "1" + ":1".repeat(100_000);

        assertThat(new String(CanonicalYaml.write(Value.of(text)), StandardCharsets.UTF_8))
                .isEqualTo('"' + text + "\"\n");
    }
}
