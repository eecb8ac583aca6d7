package dev.myriarch.updater.install;

import dev.myriarch.updater.disk.Disk;
import dev.myriarch.updater.settings.UpdateRules.Activation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A process that installs a version and stops for ever at a change of the disk, so that a test can
 * kill it there. Arguments: folder of the host, activation, number of the change.
 */
final class KilledInstallation {
    static final String HERE = "waits to be killed: ";

    private KilledInstallation() {}

    public static void main(String[] arguments) throws IOException {
        ScriptedHost host =
                new ScriptedHost(
                        Path.of(arguments[0]),
                        Activation.valueOf(arguments[1]),
                        InstantSource.system());
        int last = Integer.parseInt(arguments[2]);
        AtomicInteger changes = new AtomicInteger();
        install(
                host,
                new WatchedDisk(change -> {
                    if (counts(change) && changes.incrementAndGet() == last) {
                        System.out.println(HERE + change);
                        System.out.flush();
                        while (true) {
                            LockSupport.park();
                        }
                    }
                }));
    }

    /** What is only written down for people is left out: it would be half of them. */
    static boolean counts(String change) {
        return !change.contains("attempts.json") && !change.endsWith("/state");
    }

    static Progress install(ScriptedHost host, Disk disk) throws IOException {
        InstallContext on = host.on(disk);
        HostInstaller installer =
                HostInstaller.open(
                        new InstallContext(
                                on.rules(),
                                on.stateDir(),
                                disk,
                                on.versions(),
                                host,
                                host,
                                host.unpacking(disk),
                                on.clock()));
        installer.install(ScriptedHost.offer("1.1.0", true), _ -> {});
        return installer.state().attempt().orElseThrow();
    }
}
