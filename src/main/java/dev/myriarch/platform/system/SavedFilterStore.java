package dev.myriarch.platform.system;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The saved filters of everybody. Thread-safe. */
public interface SavedFilterStore {
    /**
     * Those of a person, and those that others share, by name.
     *
     * @param page empty for those of all lists
     */
    List<SavedFilter> visibleTo(String owner, Optional<String> page);

    /** How many somebody has. */
    int count(String owner);

    /** False when the owner has one of this name for the list. */
    boolean add(SavedFilter filter);

    /**
     * @param orShared whether a shared one of somebody else may go
     * @return false when there is none that the owner may delete
     */
    boolean delete(UUID id, String owner, boolean orShared);
}
