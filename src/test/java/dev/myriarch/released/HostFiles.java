package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes the files of a host, and copies them to and from a recording. */
final class HostFiles {
    /** A recording has a symbolic link as a text file with this suffix. */
    private static final String LINK = ".link";

    private static final String SHEBANG = "#!/bin/sh\n";

    private HostFiles() {}

    static Path writeScript(Path file, String commands) throws IOException {
        ServerRecording.write(file, SHEBANG + commands + "\n");
        return makeExecutable(file);
    }

    /** A .tar.gz with this file or directory at its top. */
    static byte[] archive(Path content) throws IOException {
        List<String> command =
                List.of("tar", "-czf", "archive.tar.gz", content.getFileName().toString());
        try (ProcessUnderTest tar =
                ProcessUnderTest.start(command, content.resolveSibling("."), Map.of())) {
            assertThat(tar.awaitEnd(Build.TIMEOUT)).isZero();
        }
        return Files.readAllBytes(content.resolveSibling("archive.tar.gz"));
    }

    static void save(Path host, List<String> directories, Path recording) throws IOException {
        for (Path file : files(host)) {
            if (directories.stream().noneMatch(file::startsWith)) {
                continue;
            }
            Path copy = recording.resolve(file);
            Files.createDirectories(copy.getParent());
            Path original = host.resolve(file);
            if (Files.isSymbolicLink(original)) {
                Files.writeString(
                        Path.of(copy + LINK), Files.readSymbolicLink(original).toString());
            } else {
                Files.write(copy, Files.readAllBytes(original));
            }
        }
    }

    static void restore(Path recording, Path host) throws IOException {
        for (Path file : files(recording)) {
            Path copy = host.resolve(file.toString().replace(LINK, ""));
            Files.createDirectories(copy.getParent());
            String content = Files.readString(recording.resolve(file), StandardCharsets.ISO_8859_1);
            if (file.toString().endsWith(LINK)) {
                Files.createSymbolicLink(copy, Path.of(content));
            } else {
                Files.copy(recording.resolve(file), copy);
            }
            if (content.startsWith(SHEBANG)) {
                makeExecutable(copy);
            }
        }
    }

    private static List<Path> files(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> Files.isSymbolicLink(file) || Files.isRegularFile(file))
                    .map(root::relativize)
                    .toList();
        }
    }

    private static Path makeExecutable(Path file) throws IOException {
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
