package dev.myriarch.lib.base;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class EllipsisTest {
    private static final long SEED = 7;
    private static final List<String> CHARACTERS = List.of("a", "b", " ", "é", "語", "😀", "𝄞");

    @Test
    void placesTheEllipsisAsNamed() {
        assertThat(Ellipsis.prefix("abcdefgh", 6)).isEqualTo("abcdef");
        assertThat(Ellipsis.after("abcdefgh", 6)).isEqualTo("abcdef…");
        assertThat(Ellipsis.atEnd("abcdefgh", 6)).isEqualTo("abcde…");
        assertThat(Ellipsis.inMiddle("abcdefgh", 6)).isEqualTo("ab…fgh");
        assertThat(Ellipsis.afterCodePoints("😀😀😀", 2)).isEqualTo("😀😀…");
    }

    @Test
    void prefixIsTheLongestRunOfWholeCharactersThatFits() {
        forRandomTexts((text, limit) -> {
            String expected = "";
            for (int character : text.codePoints().toArray()) {
                if (expected.length() + Character.charCount(character) > limit) {
                    break;
                }
                expected += Character.toString(character);
            }
            assertThat(Ellipsis.prefix(text, limit)).as("seed %d", SEED).isEqualTo(expected);
            assertThat(Ellipsis.after(text, limit))
                    .isEqualTo(expected.equals(text) ? text : expected + "…");
        });
    }

    @Test
    void resultWithEllipsisFitsAndSplitsNoCharacter() {
        forRandomTexts((text, limit) -> {
            for (String shown :
                    List.of(Ellipsis.atEnd(text, limit), Ellipsis.inMiddle(text, limit))) {
                assertThat(new String(shown.getBytes(UTF_8), UTF_8))
                        .as("seed %d", SEED)
                        .isEqualTo(shown);
                if (text.length() <= limit) {
                    assertThat(shown).isEqualTo(text);
                } else {
                    String[] parts = shown.split("…", -1);
                    assertThat(shown.length()).isBetween(limit - 2, limit);
                    assertThat(text).startsWith(parts[0]).endsWith(parts[1]);
                }
            }
        });
    }

    @Test
    void codePointLimitCountsAPairOnce() {
        forRandomTexts((text, limit) -> {
            String kept =
                    text.codePoints()
                            .limit(limit)
                            .mapToObj(Character::toString)
                            .collect(Collectors.joining());
            assertThat(Ellipsis.afterCodePoints(text, limit))
                    .as("seed %d", SEED)
                    .isEqualTo(kept.equals(text) ? text : kept + "…");
        });
    }

    private static void forRandomTexts(BiConsumer<String, Integer> check) {
        Random random = new Random(SEED);
        for (int round = 0; round < 2_000; round++) {
            String text =
                    random.ints(random.nextInt(16), 0, CHARACTERS.size())
                            .mapToObj(CHARACTERS::get)
                            .collect(Collectors.joining());
            check.accept(text, random.nextInt(1, 20));
        }
    }
}
