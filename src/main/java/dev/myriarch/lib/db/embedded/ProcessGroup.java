package dev.myriarch.lib.db.embedded;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Starts a command outside the JVM's process group, to which a terminal sends Ctrl-C. */
final class ProcessGroup {
    /**
     * For macOS, which has Bash but no setsid. Job control gives the command a group of its own and
     * leaves it the standard input. The trap comes later, or the command would inherit it.
     */
    static final List<String> JOB_CONTROL =
            List.of(
                    "/bin/bash",
                    "-c",
                    "set -m; \"$@\" & set +m; trap '' INT TERM HUP; wait $!",
                    "bash");

    private ProcessGroup() {}

    /** The words to put before the command; none if the system has neither setsid nor Bash. */
    static List<String> launcher() {
        return Commands.find("setsid")
                .map(setsid -> List.of(setsid.toString()))
                .orElseGet(() ->
                        Files.isExecutable(Path.of(JOB_CONTROL.getFirst()))
                                ? JOB_CONTROL
                                : List.of());
    }
}
