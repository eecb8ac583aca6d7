package dev.myriarch.lib.settings;

import dev.myriarch.lib.yaml.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects the problems found in settings, up to 100, so that one run reports them together.
 * Confined to one thread.
 */
public final class SettingProblems {
    /** A file that is something else altogether shall not fill the screen. */
    private static final int MAX_PROBLEMS = 100;

    private final List<Problem> problems = new ArrayList<>();

    public SettingProblems() {}

    public void add(String path, String message) {
        add(path, Optional.empty(), message);
    }

    public void add(String path, Optional<Position> position, String message) {
        if (problems.size() < MAX_PROBLEMS) {
            problems.add(new Problem(path, position, message));
        }
    }

    /** Adds the problem if {@code wrong}. */
    public void addIf(boolean wrong, String path, String message) {
        if (wrong) {
            add(path, message);
        }
    }

    /** Whether a problem of the setting is known. */
    public boolean isNamed(String path) {
        return problems.stream().anyMatch(problem -> problem.path().equals(path));
    }

    public void throwIfAny() {
        if (!problems.isEmpty()) {
            throw new ConfigException(problems);
        }
    }
}
