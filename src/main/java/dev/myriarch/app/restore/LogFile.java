package dev.myriarch.app.restore;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.base.TextException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Reads the lines of an exported log: plain or gzip, in an encoding of {@link TextDecoder}. */
final class LogFile {
    /** The parts of a long line overlap by this length, so each message is whole in one part. */
    static final int MAX_MESSAGE_LENGTH = 1 << 13;

    private static final int MAX_LINE_LENGTH = 1 << 20;

    /** Joining files leaves it at the start of a line. */
    private static final char BYTE_ORDER_MARK = 0xFEFF;

    private static final char NO_BREAK_SPACE = 0xA0;
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[\\d;]*+m");

    private LogFile() {}

    /**
     * Passes a very long line, such as a JSON array, in parts.
     *
     * @param file {@code -} is standard input
     */
    static void read(Path file, Consumer<String> lines) {
        try (InputStream in = file.toString().equals("-") ? System.in : Files.newInputStream(file);
                Reader reader = TextDecoder.reader(decompressed(new BufferedInputStream(in)))) {
            split(reader, lines);
        } catch (TextException e) {
            throw new StartupException(
                    """
                    cannot read the log %s: %s. If it is a damaged log in UTF-8, as after a crash, decompress it and run: \
                    iconv -c -f UTF-8 -t UTF-8 LOG | tr -d '\\0' > NEW; nothing was changed\
                    """
                            .formatted(file, e.located()));
        } catch (IOException e) {
            throw new StartupException(
                    "cannot read the log %s; nothing was changed".formatted(file), e);
        }
    }

    private static InputStream decompressed(InputStream in) throws IOException {
        in.mark(2);
        boolean gzip = in.read() == 0x1F && in.read() == 0x8B;
        in.reset();
        return gzip ? new GZIPInputStream(in) : in;
    }

    private static void split(Reader reader, Consumer<String> lines) throws IOException {
        StringBuilder line = new StringBuilder();
        char[] buffer = new char[8192];
        for (int count = reader.read(buffer); count >= 0; count = reader.read(buffer)) {
            for (int i = 0; i < count; i++) {
                if (buffer[i] == '\n') {
                    emit(line, lines);
                } else if (!line.isEmpty() || buffer[i] != BYTE_ORDER_MARK) {
                    line.append(buffer[i]);
                }
                if (line.length() == MAX_LINE_LENGTH) {
                    String overlap = line.substring(MAX_LINE_LENGTH - MAX_MESSAGE_LENGTH);
                    emit(line, lines);
                    // The prefix keeps the rest of the line from being parsed as a whole record.
                    line.append("> ").append(overlap);
                }
            }
        }
        emit(line, lines);
    }

    private static void emit(StringBuilder line, Consumer<String> lines) {
        if (!line.isEmpty()) {
            // Terminals and browsers add these to a copied log.
            lines.accept(
                    COLOUR.matcher(line)
                            .replaceAll("")
                            .replace(NO_BREAK_SPACE, ' ')
                            .stripTrailing());
        }
        line.setLength(0);
    }
}
