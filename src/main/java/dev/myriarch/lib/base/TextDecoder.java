package dev.myriarch.lib.base;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/**
 * Decodes users' text: UTF-8, or what a byte order mark says. Malformed bytes are an error. So is
 * NUL, because UTF-16 without a mark can be valid UTF-8.
 */
public final class TextDecoder {
    private TextDecoder() {}

    /**
     * The text without its mark. Line ends stay as they are.
     *
     * @throws TextException when the content is not text, with the position of the first fault
     */
    public static String decode(byte[] content) {
        try (var reader = new CheckingReader(new ByteArrayInputStream(content))) {
            return reader.readAllAsString();
        } catch (TextException e) {
            String valid = validStart(content);
            throw new TextException(String.valueOf(e.getMessage()), valid, valid.length());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The text before the first malformed byte or NUL, without its mark. */
    private static String validStart(byte[] content) {
        CharBuffer text = CharBuffer.allocate(content.length);
        charset(content).newDecoder().decode(ByteBuffer.wrap(content), text, true);
        return text.flip().toString().replace("\uFEFF", "").split("\0", 2)[0];
    }

    /** As {@link #decode}, with CRLF replaced by LF. */
    public static String decodeWithLineFeeds(byte[] content) {
        return decode(content).replace("\r\n", "\n");
    }

    /** As {@link #decode}, for a stream of any length. Each read can throw the exception. */
    public static BufferedReader reader(InputStream in) throws IOException {
        // The library looks for the mark in its first read, and a pipe can deliver less.
        var bytes = new BufferedInputStream(in);
        bytes.mark(4);
        bytes.readNBytes(4);
        bytes.reset();
        return new BufferedReader(new CheckingReader(bytes));
    }

    /** What the mark says, and UTF-8 without one. The rest of the content is not checked. */
    public static Charset charset(byte[] content) {
        try (var reader = new CheckingReader(new ByteArrayInputStream(content))) {
            return reader.charset();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class CheckingReader extends YamlUnicodeReader {
        CheckingReader(InputStream in) {
            super(in);
        }

        Charset charset() throws IOException {
            init();
            return getEncoding();
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            try {
                int count = super.read(buffer, offset, length);
                for (int i = 0; i < count; i++) {
                    if (buffer[offset + i] == 0) {
                        throw new TextException(
                                "the text has NUL characters, like UTF-16 without a byte order mark; save the file as UTF-8");
                    }
                }
                return count;
            } catch (CharacterCodingException _) {
                throw new TextException(
                        "the text is not valid %s; save the file as UTF-8".formatted(charset()));
            }
        }
    }
}
