package dev.myriarch.updater.install;

import static dev.myriarch.lib.base.names.HostPackage.UPDATER;
import static dev.myriarch.updater.install.ProgramHost.CRASHES;
import static dev.myriarch.updater.install.ProgramHost.WELL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.names.HostPackage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class ProgramUpgradeTest {
    @TempDir private Path folder;
    private final WatchedDisk disk = new WatchedDisk();

    @Test
    void numberedBuildUpgradesAnUpdaterThatReportsTheFirstSnapshot() throws IOException {
        ProgramHost host =
                new ProgramHost(folder, UPDATER, "").with("0.1.0-SNAPSHOT.20270104122855");

        assertThat(host.install(disk, "0.7.0-SNAPSHOT", WELL).phase()).isEqualTo("succeeded");
        assertThat(host.started()).isEqualTo("0.7.0-SNAPSHOT");
    }

    @Test
    void updaterExitsForTheNewVersionOnlyAfterItsTrial() throws IOException {
        ProgramHost host = new ProgramHost(folder, UPDATER, "").with("1.0.0");
        Path seen = folder.resolve("seen");

        Progress result =
                host.install(
                        disk,
                        "1.1.0",
                        "echo \"$1 $2 $(readlink %s/bin)\" >%s; %s"
                                .formatted(host.home(), seen, WELL));

        assertThat(result.phase()).isEqualTo("succeeded");
        assertThat(seen).hasContent("trial --config versions/1.0.0/bin");
        assertThat(host.started()).isEqualTo("1.1.0");
        assertThat(host.calls).startsWith("suspend", "exit");
    }

    static Stream<Arguments> brokenUpdaters() {
        return Stream.of(
                Arguments.of(CRASHES, "exited with code 3: Error: could not find libjava.so"),
                Arguments.of("read -r _; echo 'trial: connected'; exit 1", "exited with code 1"),
                Arguments.of("read -r _; echo 'trial: connected'; sleep 600", "does not respond"),
                Arguments.of(
                        "while read -r _; do echo 'trial: it is not connected: 401'; done",
                        "was not healthy within 1 s: it is not connected: 401"));
    }

    @ParameterizedTest
    @MethodSource("brokenUpdaters")
    void updaterThatCrashesHangsOrCannotConnectIsRolledBack(String script, String reason)
            throws IOException {
        ProgramHost host = new ProgramHost(folder, UPDATER, "").with("1.0.0");
        Path pid = folder.resolve("pid");

        Progress result = host.install(disk, "1.1.0", "echo $$ >%s; %s".formatted(pid, script));

        assertThat(result.error()).contains(reason).endsWith("rolled back to 1.0.0");
        assertThat(host.started()).isEqualTo("1.0.0");
        assertThat(host.calls).containsExactly("suspend", "resume");
        ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
                .ifPresent(
                        child -> assertThat(child.onExit()).succeedsWithin(Duration.ofSeconds(30)));
    }

    @Test
    void brokenUpdaterIsNotStartedWhenTheFilesOfTheOldOneWereEdited() throws IOException {
        ProgramHost host = new ProgramHost(folder, UPDATER, "").with("1.0.0");
        host.install(disk, "1.1.0", WELL);
        disk.deleteTree(host.home().resolve("versions/1.0.0"));
        Files.writeString(host.home().resolve("versions/1.1.0/note"), "added by hand");

        Progress result = host.install(disk, "1.2.0", CRASHES);

        assertThat(result.error()).contains("exited with code 3");
        assertThat(host.started()).isEqualTo("1.1.0");
        assertThat(host.installer(disk).state().version()).isEqualTo("1.1.0");
    }

    @Test
    void brokenUpdaterIsNotStartedAfterAPowerCutAtTheEndOfItsInstallation() throws IOException {
        ProgramHost host = new ProgramHost(folder, UPDATER, "").with("1.0.0");
        host.install(disk, "1.1.0", WELL);
        disk.deleteTree(host.home().resolve("versions/1.0.0"));
        Files.writeString(host.home().resolve("versions/1.1.0/note"), "added by hand");
        AtomicBoolean hadJournal = new AtomicBoolean();
        WatchedDisk untilTheJournalIsDeleted =
                new WatchedDisk(_ -> {
                    if (Files.exists(host.journal())) {
                        hadJournal.set(true);
                    } else if (hadJournal.get()) {
                        throw new IOException("no power");
                    }
                });
        host.install(untilTheJournalIsDeleted, "1.2.0", CRASHES);
        assertThat(host.journal()).doesNotExist();
        assertThat(host.installer(disk).state().version()).isEqualTo("1.2.0");

        host.installer(disk).recover(_ -> {});

        assertThat(host.started()).isEqualTo("1.1.0");
        assertThat(host.installer(disk).state().version()).isEqualTo("1.1.0");
    }

    @ParameterizedTest
    @EnumSource(names = {"SUPERVISOR", "UPDATER"})
    void onlyTheKeptVersionMayBeOlderThanTheActiveOneOrTheMinimum(HostPackage program)
            throws IOException {
        ProgramHost host =
                new ProgramHost(
                                folder,
                                program,
                                ", minimumSupervisorVersion: 1.1.0, minimumUpdaterVersion: 1.1.0")
                        .with("1.0.0");
        assertThat(host.install(disk, "1.2.0", WELL).phase()).isEqualTo("succeeded");

        assertThat(host.install(disk, "1.0.5", WELL).error()).contains("this host's host.minimum");
        assertThat(host.install(disk, "1.1.0", WELL).error()).contains("older than the active");
        assertThat(host.install(disk, "../1.3.0", WELL).error()).contains("invalid version");
        assertThat(host.started()).isEqualTo("1.2.0");

        // The offered file is not used, because the host has the installer's.
        assertThat(host.install(disk, "1.0.0", CRASHES).phase()).isEqualTo("succeeded");
        assertThat(host.started()).isEqualTo("1.0.0");
        assertThat(host.install(disk, "1.2.0", "").phase()).isEqualTo("succeeded");
    }
}
