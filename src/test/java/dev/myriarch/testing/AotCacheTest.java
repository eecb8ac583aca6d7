package dev.myriarch.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AotCacheTest {
    @Test
    void hashChangesWithClassesAndLibrariesButNotWithAnIdenticalRebuild(@TempDir Path directory)
            throws IOException {
        Path classes = Files.createDirectory(directory.resolve("classes"));
        Path file = Files.writeString(classes.resolve("A.class"), "one");
        List<Path> libraries = List.of(Files.createFile(directory.resolve("library.jar")));
        FileTime time = FileTime.fromMillis(0);
        List<String> hashes = new ArrayList<>(List.of(AotCache.hash(classes, libraries)));

        Files.setLastModifiedTime(file, time);
        assertThat(hashes).containsExactly(AotCache.hash(classes, libraries));

        Files.setLastModifiedTime(Files.writeString(file, "two"), time);
        hashes.add(AotCache.hash(classes, libraries));
        Files.move(file, classes.resolve("B.class"));
        hashes.add(AotCache.hash(classes, libraries));
        Files.setLastModifiedTime(libraries.getFirst(), time);
        hashes.add(AotCache.hash(classes, libraries));
        assertThat(hashes).doesNotHaveDuplicates();
    }
}
