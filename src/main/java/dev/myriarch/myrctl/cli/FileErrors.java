package dev.myriarch.myrctl.cli;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;

/** Turns an I/O exception into a short reason for an error message that already names the file. */
public final class FileErrors {
    private FileErrors() {}

    public static String of(IOException problem) {
        return switch (problem) {
            case NoSuchFileException _ -> "it does not exist";
            case AccessDeniedException _ -> "permission denied";
            case FileSystemException other when other.getReason() != null -> other.getReason();
            default ->
                    Optional.ofNullable(problem.getMessage())
                            .orElse(problem.getClass().getSimpleName());
        };
    }
}
