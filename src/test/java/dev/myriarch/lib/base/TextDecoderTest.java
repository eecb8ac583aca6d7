package dev.myriarch.lib.base;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.testing.SavedFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TextDecoderTest {
    private static final long SEED = 7;

    @Test
    void textIsTheSameHoweverItIsSaved() {
        String text = "site: Köln 東京 \uD83D\uDE00\nnext: line\n";
        SavedFiles.all(text)
                .forEach((form, content) ->
                        assertThat(TextDecoder.decodeWithLineFeeds(content).strip())
                                .as(form)
                                .isEqualTo(text.strip()));
    }

    @Test
    void anotherEncodingIsRefused() {
        SavedFiles.refused("a: b\n".repeat(5000) + "c: Köln")
                .forEach((_, content) -> assertRefused(content));
        assertRefused("a: b".getBytes(UTF_16LE));
        assertRefused("a: b".getBytes(UTF_16BE));
        assertRefused(Arrays.copyOf("a: é".getBytes(UTF_8), 4));
        assertRefused(Arrays.copyOf("a: b".getBytes(UTF_16), 7));
    }

    @Test
    void refusalNamesTheLineAndColumnOfTheFirstFault() {
        byte[] latin = ("# a\n".repeat(5000) + "city: Köln\n").getBytes(Charset.forName("latin1"));

        assertThatThrownBy(() -> TextDecoder.decode(latin))
                .isInstanceOfSatisfying(
                        TextException.class,
                        e -> assertThat(e.located()).startsWith("line 5001, column 8: "));
        assertThatThrownBy(() -> TextDecoder.decode("ab\0".getBytes(UTF_16)))
                .isInstanceOfSatisfying(
                        TextException.class,
                        e -> assertThat(e.located()).startsWith("line 1, column 3: "));
    }

    private static void assertRefused(byte[] content) {
        assertThatThrownBy(() -> TextDecoder.decode(content))
                .isInstanceOf(TextException.class)
                .hasMessageEndingWith("save the file as UTF-8");
        assertThatThrownBy(() -> readByteByByte(content)).isInstanceOf(TextException.class);
    }

    @Test
    void markIsFoundInAStreamThatDeliversSingleBytes() throws IOException {
        for (byte[] content : SavedFiles.all("Köln\n").values()) {
            assertThat(readByteByByte(content).stripTrailing()).isEqualTo("Köln");
        }
    }

    private static String readByteByByte(byte[] content) throws IOException {
        List<InputStream> bytes = new ArrayList<>();
        for (byte each : content) {
            bytes.add(new ByteArrayInputStream(new byte[] {each}));
        }
        return TextDecoder.reader(new SequenceInputStream(Collections.enumeration(bytes)))
                .readAllAsString();
    }

    @Test
    void secretInUtf16WithoutAMarkIsRefused() {
        for (String secret : List.of("hunter2", "hünter2\r\n", "äöü")) {
            for (Charset charset : List.of(UTF_16LE, UTF_16BE)) {
                assertThatThrownBy(() -> SecretText.read(secret.getBytes(charset)))
                        .hasMessageEndingWith("save the file as UTF-8")
                        .hasMessageNotContaining("nter");
            }
        }
    }

    /** Another key would make stored host secrets unreadable. */
    @Test
    void fileGivesTheKeyOfRelease070OrIsRefused() {
        Random random = new Random(SEED);
        List<String> charsets =
                List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE", "ISO-8859-1");
        int accepted = 0;
        for (int round = 0; round < 5000; round++) {
            StringBuilder text = new StringBuilder(random.nextBoolean() ? "\uFEFF" : "");
            random.ints(random.nextInt(12), 0, 10)
                    .forEach(at -> text.append("abc7 \nä\u0100東\0".charAt(at)));
            byte[] content =
                    text.toString().getBytes(Charset.forName(charsets.get(random.nextInt(6))));
            String key;
            try {
                key = SecretText.read(content).reveal();
            } catch (TextException _) {
                continue;
            }
            accepted++;
            assertThat(key).as(HexFormat.of().formatHex(content)).isEqualTo(releasedKey(content));
        }
        assertThat(accepted).isGreaterThan(1000);
    }

    /** Saving it as UTF-8, as an error would advise, gives another key. */
    @Test
    void utf16WithAnAppendedLineFeedKeepsItsKey() {
        byte[] text = "\uFEFFhunter2".getBytes(UTF_16LE);
        byte[] content = Arrays.copyOf(text, text.length + 1);
        content[text.length] = '\n';

        assertThat(SecretText.read(content).reveal()).isEqualTo(releasedKey(content));
    }

    private static String releasedKey(byte[] content) {
        String start = HexFormat.of().formatHex(content, 0, Math.min(4, content.length));
        boolean even = content.length % 2 == 0;
        Charset charset = UTF_8;
        if (start.startsWith("fffe") || (even && start.matches("((?!00)[0-7].00){2}"))) {
            charset = UTF_16LE;
        } else if (start.startsWith("feff") || (even && start.matches("(00(?!00)[0-7].){2}"))) {
            charset = UTF_16BE;
        }
        String decoded = new String(content, charset);
        String text = decoded.replaceFirst("^\uFEFF", "");
        boolean isText =
                Arrays.equals(decoded.getBytes(charset), content)
                        && (charset.equals(UTF_8)
                                || text.chars().filter(c -> c > 0x7F).count() * 2 <= text.length());
        return isText ? SecretText.read(text).reveal() : new String(content, UTF_8).strip();
    }

    @Test
    void secretIsTheSameHoweverItIsSaved() {
        Random random = new Random(SEED);
        for (int round = 0; round < 200; round++) {
            StringBuilder secret = new StringBuilder();
            for (int line = random.nextInt(3); line >= 0; line--) {
                random.ints(2 + random.nextInt(60), '!', '~' + 1).forEach(secret::appendCodePoint);
                secret.append('\n');
            }
            SavedFiles.all(secret.toString())
                    .forEach((form, content) ->
                            assertThat(SecretText.read(content).reveal())
                                    .as("%s, seed %d", form, SEED)
                                    .isEqualTo(secret.toString().strip()));
        }
    }

    @Test
    void keyOfRandomBytesIsNotTakenForText() {
        Random random = new Random(SEED);
        for (int round = 0; round < 500; round++) {
            byte[] key = new byte[48];
            random.nextBytes(key);
            if (round % 2 == 0) {
                key[0] = (byte) 0xFF;
                key[1] = (byte) 0xFE;
            }
            assertThat(SecretText.read(key).reveal()).isEqualTo(new String(key, UTF_8).strip());
        }
    }

    @Test
    void invisibleCharactersAreDroppedAroundASecretAndNamedInsideIt() {
        assertThat(SecretText.read("\u200Bhunter2\u00A0\n").reveal()).isEqualTo("hunter2");
        assertThatThrownBy(() -> SecretText.read("hunter\u200B2"))
                .hasMessageContaining("U+200B (zero width space)")
                .hasMessageNotContaining("hunter");
    }

    @Test
    void conflictMarkersAndSecondLinesAreNamedWithoutTheSecret() {
        assertThatThrownBy(() -> SecretText.read("<<<<<<< HEAD\nhunter2\n=======\nb\n>>>>>>> x\n"))
                .hasMessage(TextFaults.CONFLICT);
        assertThatThrownBy(() -> SecretText.requireToken(new Secret("hunter2\n# for CI")))
                .hasMessage("the token contains a line break; keep only the token itself");
    }
}
