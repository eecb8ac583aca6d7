package dev.myriarch.sigstore;

import dev.myriarch.files.WholeFile;
import dev.myriarch.sigstore.tuf.TufClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** What a repository said, on the disk. The folder is made with the first file that was genuine. */
record TufFolder(Path folder) implements TufClient.Cache {
    boolean isUnused() {
        return Files.notExists(folder);
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        Path file = folder.resolve(name);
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
        WholeFile.write(folder.resolve(name), content);
    }
}
