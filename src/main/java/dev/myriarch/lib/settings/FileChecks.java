package dev.myriarch.lib.settings;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Runs the loaders of the files that settings name, and collects every problem. Confined to one
 * thread.
 */
public final class FileChecks {
    private final Set<Problem> problems = new LinkedHashSet<>();
    private boolean isFileUnreadable;

    /** Loads a file; the result is not needed. */
    public interface Loader {
        void load() throws IOException;
    }

    /**
     * Reads the secrets, and checks that the other files, which may be large or binary, are
     * readable.
     */
    public void read(List<SecretFile> all, SecretLocations secrets) {
        for (SecretFile file : all) {
            boolean readable = Files.isReadable(file.file()) && !Files.isDirectory(file.file());
            isFileUnreadable |= !readable;
            if (!readable || secrets.files().contains(file)) {
                load(file.setting(), file::read);
            }
        }
    }

    /**
     * @param setting for a failure that names none itself
     */
    public void load(String setting, Loader loader) {
        try {
            loader.load();
        } catch (ConfigException e) {
            problems.addAll(e.problems());
        } catch (IOException | RuntimeException e) {
            // read() has reported such a file, under the setting that names it.
            boolean isAboutAccess =
                    e instanceof FileSystemException || e.getCause() instanceof FileSystemException;
            if (!isFileUnreadable || !isAboutAccess) {
                problems.add(
                        new Problem(setting, Optional.empty(), String.valueOf(e.getMessage())));
            }
        }
    }

    /**
     * @throws ConfigException with all problems
     */
    public void throwIfAny() {
        if (!problems.isEmpty()) {
            throw new ConfigException(new ArrayList<>(problems));
        }
    }
}
