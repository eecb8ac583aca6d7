package dev.myriarch.delivery.install.hosts;

import static java.util.stream.Collectors.joining;

import dev.myriarch.testing.Await;
import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A machine with systemd that systemd-nspawn starts. Its disk outlasts {@link #kill}. */
final class Machine implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final String name;
    private final Path root;
    private final List<String> options;
    private @Nullable ProcessUnderTest boot;
    private long init;

    /**
     * @param options of systemd-nspawn
     */
    Machine(String name, Path root, List<String> options) {
        this.name = name;
        this.root = root;
        this.options = List.copyOf(options);
    }

    /** Also its host name. */
    String name() {
        return name;
    }

    /** Boots it, and waits until systemd has started every service. */
    void start() {
        // Two machines in one control group would take each other's services for their own.
        String inOwnGroup =
                "group=$(mktemp -d \"$CHECK_CGROUP/$0.XXXXXX\"); chmod 755 \"$group\";"
                        + " echo $$ >\"$group/cgroup.procs\"; exec \"$@\"";
        List<String> command = new ArrayList<>(List.of("sh", "-ec", inOwnGroup, name));
        command.addAll(List.of("systemd-nspawn", "--keep-unit", "--register=no", "--quiet"));
        command.addAll(List.of("--machine=" + name, "--directory=" + root, "--console=pipe"));
        command.addAll(options);
        command.addAll(List.of("--resolv-conf=off", "--boot"));
        ProcessUnderTest started = ProcessUnderTest.start(command, root.getParent(), Map.of());
        boot = started;
        init =
                Await.present(
                        () -> name + " starts: " + started.errors() + started.output(),
                        Duration.ofMinutes(1),
                        () ->
                                started.process()
                                        .descendants()
                                        .map(ProcessHandle::pid)
                                        .filter(Machine::isInit)
                                        .findFirst());
        Await.patiently(
                () -> "systemd has started everything on " + name,
                LIMIT,
                () ->
                        attempt("systemctl is-system-running")
                                .output()
                                .matches("(running|degraded)\\s*"));
    }

    private static boolean isInit(long pid) {
        try {
            return Files.readString(Path.of("/proc/" + pid + "/comm")).equals("systemd\n");
        } catch (IOException gone) {
            return false;
        }
    }

    /** Ends every process at once, as a power cut does. Unlike one, it loses no written data. */
    void kill() {
        ProcessUnderTest running = boot;
        if (running != null) {
            ProcessHandle.of(init).filter(_ -> init > 0).ifPresent(Machine::stopAndKill);
            running.awaitExit(LIMIT);
            running.close();
            boot = null;
        }
    }

    /** A process that outlived systemd would see its requests fail, and react to that. */
    private static void stopAndKill(ProcessHandle systemd) {
        String pids = systemd.descendants().map(each -> " " + each.pid()).collect(joining());
        // One of them may have ended.
        Shell.run("kill -STOP" + pids + " || true");
        systemd.destroyForcibly();
    }

    /** Runs a script as root and returns what it printed; fails at its first command that fails. */
    String run(String script) {
        return attempt(script).require(name + ": " + script);
    }

    Shell.Result attempt(String script) {
        return Shell.attempt(commandLine(script));
    }

    /** The command that runs a script on it as root. */
    List<String> commandLine(String script) {
        List<String> line =
                new ArrayList<>(
                        List.of("nsenter", "--target", Long.toString(init), "--mount", "--uts"));
        line.addAll(List.of("--ipc", "--net", "--pid", "--root", "--wd", "env", "-i"));
        line.add("PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        line.addAll(List.of("HOME=/root", "sh", "-ec", "cd; " + script));
        return line;
    }

    /** The path of one of its files for this process; also while it is off. */
    Path file(String path) {
        return root.resolve(path.substring(1));
    }

    void write(String path, String text) {
        try {
            Files.createDirectories(file(path).getParent());
            Files.writeString(file(path), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Changes with every restart of the unit; "0" while it does not run. */
    String mainPid(String unit) {
        return run("systemctl show --value -p MainPID " + unit).strip();
    }

    /** The last lines that the programs of this project logged. */
    String journal() {
        return attempt(
                        """
                        for unit in myriarchd myriarch-relay myriarch-updater otelcol-supervisor; do
                          journalctl -q -o cat -n 30 -u $unit | cut -c1-400
                        done
                        tail -n 10 /var/lib/otelcol/supervisor/agent.log 2>/dev/null | cut -c1-400
                        """)
                .output();
    }

    /** Every file and account, but for what systemd and logs write on their own. */
    String files() {
        return run(
                "find / -xdev \\( -path /check -o -path /proc -o -path /sys -o -path /run -o -path /tmp"
                        + " -o -path /var/log -o -path /var/tmp -o -path /var/lib/systemd \\) -prune"
                        + " -o -print | sort; cut -d: -f1 /etc/passwd /etc/group");
    }

    @Override
    public void close() {
        kill();
    }
}
