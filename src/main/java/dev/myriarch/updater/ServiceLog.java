package dev.myriarch.updater;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Takes the standard error of a service of Windows, which nobody else keeps. Lines are few, so the
 * file is open only while one is written.
 */
final class ServiceLog extends OutputStream {
    static final int MOST_BYTES = 1 << 20;

    private final Path file;

    private ServiceLog(Path file) {
        this.file = file;
    }

    /** There, because it has to say too why the settings cannot be read. */
    static PrintStream beside(Path settings) {
        return new PrintStream(
                new ServiceLog(settings.resolveSibling("updater.log")),
                true,
                StandardCharsets.UTF_8);
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int start, int count) throws IOException {
        try (OutputStream out =
                Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            out.write(bytes, start, count);
        }
        if (Files.size(file) >= MOST_BYTES) {
            Files.move(file, Path.of(file + ".old"), StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
