package dev.myriarch.delivery.install;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Looks for the token and the grants of an {@link InstallServer} where others could read them. */
final class Secrets {
    static final String[] ALL = {
        InstallServer.TOKEN, InstallServer.COLLECTOR_GRANT, InstallServer.SUPERVISOR_GRANT
    };

    private Secrets() {}

    private static boolean has(Path file) {
        try {
            String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
            return Stream.of(ALL).anyMatch(text::contains);
        } catch (IOException gone) {
            return false;
        }
    }

    /** Arguments and environments of all processes of this machine. */
    static List<String> inProcesses() {
        List<String> found = new ArrayList<>();
        ProcessHandle.allProcesses()
                .forEach(process -> {
                    for (String part : List.of("cmdline", "environ")) {
                        if (has(Path.of("/proc", Long.toString(process.pid()), part))) {
                            found.add(part + " of " + process.info().command().orElse("a process"));
                        }
                    }
                });
        return found;
    }

    /** Files below a folder that every user can reach and read. */
    static List<String> inFiles(Path root) {
        List<String> found = new ArrayList<>();
        if (!Files.exists(root)) {
            return found;
        }
        try {
            Files.walkFileTree(
                    root,
                    new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult preVisitDirectory(
                                Path folder, BasicFileAttributes attributes) {
                            return open(folder, PosixFilePermission.OTHERS_EXECUTE)
                                    ? FileVisitResult.CONTINUE
                                    : FileVisitResult.SKIP_SUBTREE;
                        }

                        @Override
                        public FileVisitResult visitFile(Path file, BasicFileAttributes known) {
                            // Programs are large, and no secret is written into one.
                            if (known.size() < 100_000
                                    && open(file, PosixFilePermission.OTHERS_READ)
                                    && has(file)) {
                                found.add(file.toString());
                            }
                            return FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFileFailed(Path gone, IOException reason) {
                            return FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult postVisitDirectory(
                                Path folder, IOException changed) {
                            return FileVisitResult.CONTINUE;
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    private static boolean open(Path file, PosixFilePermission permission) {
        try {
            return Files.getPosixFilePermissions(file).contains(permission);
        } catch (IOException gone) {
            return false;
        }
    }
}
