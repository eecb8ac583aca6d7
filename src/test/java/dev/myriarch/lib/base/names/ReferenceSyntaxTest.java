package dev.myriarch.lib.base.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ReferenceSyntaxTest {
    private static final long SEED = 1;
    private static final List<String> LITERALS = List.of("a", "$$", "$a", "{", "}", "$${b}", "\n");

    @Test
    void findsExactlyTheReferencesThatATextWasMadeOf() {
        Random random = new Random(SEED);
        for (int run = 0; run < 2000; run++) {
            StringBuilder text = new StringBuilder();
            List<String> references = new ArrayList<>();
            for (int part = random.nextInt(8); part > 0; part--) {
                if (random.nextBoolean()) {
                    references.add(reference(random));
                    text.append(references.getLast());
                } else {
                    text.append(LITERALS.get(random.nextInt(LITERALS.size())));
                }
            }
            assertThat(references(text.toString()))
                    .as("seed %d: %s", SEED, text)
                    .isEqualTo(references);
        }
    }

    @Test
    void referenceIsUnclosedWhileAnInnerOneTakesItsBrace() {
        assertThat(ReferenceSyntax.closingBrace("${a:-${b}", 0)).isEqualTo(-1);
        assertThat(ReferenceSyntax.start("a$", 0)).isEqualTo(-1);
    }

    private static String reference(Random random) {
        return "${env:A:-" + (random.nextBoolean() ? reference(random) : "{") + "}";
    }

    private static List<String> references(String text) {
        List<String> found = new ArrayList<>();
        int start = ReferenceSyntax.start(text, 0);
        while (start >= 0) {
            int end = ReferenceSyntax.closingBrace(text, start) + 1;
            assertThat(end).as(text).isGreaterThan(start);
            found.add(text.substring(start, end));
            start = ReferenceSyntax.start(text, end);
        }
        return found;
    }
}
