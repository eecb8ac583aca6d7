package dev.myriarch.myrctl.edit.save;

import dev.myriarch.delivery.edit.draft.EditRejectedException;
import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.lib.files.AtomicFile;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FileErrors;
import dev.myriarch.myrctl.repo.RepositoryFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;

/** Reads and writes files below the GitOps directory, and follows no link there. */
record WorkingTree(Path root) {
    /** {@link PlannedFile#ABSENT} if there is no such file. */
    byte[] read(String path) {
        try (InputStream in = Files.newInputStream(resolve(path), LinkOption.NOFOLLOW_LINKS)) {
            return in.readNBytes(RepositoryLimits.DEFAULT.fileBytes() + 1);
        } catch (NoSuchFileException e) {
            return PlannedFile.ABSENT;
        } catch (IOException e) {
            throw new EditRejectedException(
                    "%s cannot be read: %s".formatted(path, FileErrors.of(e)));
        }
    }

    boolean exists(String path) {
        return Files.exists(root.resolve(path), LinkOption.NOFOLLOW_LINKS);
    }

    void require(String path, byte[] expected) {
        if (!Arrays.equals(read(path), expected)) {
            throw new EditRejectedException(
                    "%s has changed on disk, and is not overwritten".formatted(path));
        }
    }

    /** Creates, replaces or deletes a file that is as expected. */
    void write(String path, byte[] expected, byte[] content) {
        require(path, expected);
        if (Arrays.equals(expected, content)) {
            return;
        }
        Path file = resolve(path);
        try {
            if (content.length == 0) {
                Files.delete(file);
            } else if (exists(path)) {
                RepositoryFiles.replace(file, content);
            } else {
                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                AtomicFile.write(file, content);
            }
        } catch (IOException e) {
            throw new EditRejectedException(
                    "%s cannot be written: %s".formatted(path, FileErrors.of(e)));
        } catch (CommandException e) {
            throw new EditRejectedException(String.valueOf(e.getMessage()));
        }
    }

    private Path resolve(String path) {
        Path file = root;
        for (String name : path.split("/", -1)) {
            file = file.resolve(name);
            if (name.startsWith(".") || !file.normalize().startsWith(root.normalize())) {
                throw new EditRejectedException(
                        "%s is hidden or outside the GitOps directory".formatted(path));
            }
            if (Files.isSymbolicLink(file)) {
                throw new EditRejectedException(
                        "%s is a symbolic link, which the server does not follow; replace it by a file or directory"
                                .formatted(root.relativize(file)));
            }
        }
        return file;
    }
}
