package dev.myriarch.lib.sigstore;

import dev.myriarch.lib.files.AtomicFile;
import dev.myriarch.lib.sigstore.tuf.TufClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The disk cache of the files of a TUF repository. The directory is created with the first verified
 * file.
 */
record TufCacheDirectory(Path directory) implements TufClient.Cache {
    boolean isUnused() {
        return Files.notExists(directory);
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        Path file = directory.resolve(name);
        try (InputStream content = Files.newInputStream(file)) {
            return Optional.of(content.readNBytes(TufClient.MAXIMUM_BYTES));
        } catch (NoSuchFileException notSeenYet) {
            return Optional.empty();
        } catch (IOException e) {
            throw new IOException(file + " cannot be read", e);
        }
    }

    @Override
    public void write(String name, byte[] content) throws IOException {
        AtomicFile.write(directory.resolve(name), content);
    }
}
