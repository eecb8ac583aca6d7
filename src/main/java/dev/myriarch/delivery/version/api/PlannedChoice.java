package dev.myriarch.delivery.version.api;

import dev.myriarch.delivery.version.VersionSelection;
import dev.myriarch.delivery.version.VersionSelectionStore;
import dev.myriarch.lib.base.SemanticVersion;
import java.time.Duration;
import java.util.Optional;

/**
 * Waits until the leader, which may be another replica, has planned what somebody chose. It looks
 * into the database, because the news of the leader may be lost. Thread-safe.
 */
public final class PlannedChoice {
    private static final Duration PACE = Duration.ofMillis(200);

    private final VersionSelectionStore selections;
    private final Duration patience;

    public PlannedChoice(VersionSelectionStore selections, Duration patience) {
        this.selections = selections;
        this.patience = patience;
    }

    /** Empty when the time is over, or somebody chose something else meanwhile. */
    public Optional<VersionSelection.Planned> await(String fleet, SemanticVersion version) {
        long end = System.nanoTime() + patience.toNanos();
        while (true) {
            Optional<VersionSelection> choice =
                    selections.find(fleet).filter(each -> each.version().equals(version));
            boolean isOver = System.nanoTime() - end >= 0;
            if (choice.isEmpty() || choice.get().planned().isPresent() || isOver) {
                return choice.flatMap(VersionSelection::planned);
            }
            try {
                Thread.sleep(PACE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Optional.empty();
            }
        }
    }
}
