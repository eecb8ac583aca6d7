package dev.myriarch.distribution.release;

import dev.myriarch.distribution.release.ChangeImpact.Use;
import java.util.Collection;
import java.util.Map;

/** Finds the file and line in Git that configure a component which a release changes. */
@FunctionalInterface
public interface ComponentLocator {
    /** What cannot be found is left out. */
    Map<Use, Place> of(Collection<Use> uses);

    /**
     * @param file path inside the repository
     * @param line from 1
     */
    record Place(String file, int line) {}
}
