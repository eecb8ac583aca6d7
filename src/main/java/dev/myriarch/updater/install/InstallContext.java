package dev.myriarch.updater.install;

import dev.myriarch.updater.disk.Disk;
import dev.myriarch.updater.settings.UpdateRules;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Objects;

/**
 * The settings of an installation and its access to the disk, service and clock of the host.
 *
 * @param stateDir the directory of the journal and the attempt history
 */
public record InstallContext(
        UpdateRules rules,
        Path stateDir,
        Disk disk,
        Versions versions,
        HostService service,
        HostHealth health,
        CollectorPreparation preparation,
        InstantSource clock) {
    public InstallContext {
        Objects.requireNonNull(rules, "rules");
        Objects.requireNonNull(stateDir, "stateDir");
        Objects.requireNonNull(disk, "disk");
        Objects.requireNonNull(versions, "versions");
        Objects.requireNonNull(service, "service");
        Objects.requireNonNull(health, "health");
        Objects.requireNonNull(preparation, "preparation");
        Objects.requireNonNull(clock, "clock");
    }

    /** There is one while the host is changed, see {@link Journal}. */
    Path journal() {
        return stateDir.resolve("journal.json");
    }
}
