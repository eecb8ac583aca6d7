package dev.myriarch.updater.install;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/**
 * Turns an I/O exception into a message with path and cause; the message of a file system exception
 * is often only the path.
 */
public final class IoErrors {
    private IoErrors() {}

    public static String of(IOException failure) {
        return switch (failure) {
            case AccessDeniedException e -> "no permission for " + e.getFile();
            case NoSuchFileException e -> e.getFile() + " is missing";
            case FileSystemException e ->
                    e.getFile()
                            + ": "
                            + Objects.requireNonNullElse(e.getReason(), "cannot be used");
            default ->
                    Objects.requireNonNullElse(
                            failure.getMessage(), failure.getClass().getSimpleName());
        };
    }
}
