package dev.myriarch.updater.container;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * Reaps orphaned zombie processes. The kernel reparents them to the first process of the container,
 * where they would fill the process table. The JVM reaps its own children immediately, so a zombie
 * that is seen in two consecutive checks is an orphan. Confined to one thread.
 */
final class OrphanReaper {
    private Set<Long> seen = Set.of();

    void look() {
        Set<Long> ended = new HashSet<>();
        ProcessHandle.current()
                .children()
                .map(ProcessHandle::pid)
                .filter(OrphanReaper::hasEnded)
                .forEach(ended::add);
        for (long process : ended) {
            if (seen.contains(process)) {
                NativeProcesses.reap(process);
            }
        }
        seen = ended;
    }

    /** The state follows the name, which may hold anything (proc(5)). */
    private static boolean hasEnded(long process) {
        try {
            String line = Files.readString(Path.of("/proc", Long.toString(process), "stat"));
            return line.startsWith(") Z", line.lastIndexOf(')'));
        } catch (IOException gone) {
            return false;
        }
    }
}
