package dev.myriarch.delivery.install;

import dev.myriarch.testing.Await;
import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A machine with systemd that systemd-nspawn starts. It shares the network of this process. */
final class Machine implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final ProcessUnderTest boot;
    private final long init;

    private Machine(ProcessUnderTest boot, long init) {
        this.boot = boot;
        this.init = init;
    }

    /**
     * @param folder its root
     * @param shared what it sees as {@code /check}
     */
    static Machine boot(Path folder, Path shared) {
        ProcessUnderTest boot =
                ProcessUnderTest.start(
                        List.of(
                                "systemd-nspawn",
                                "--keep-unit",
                                "--register=no",
                                "--quiet",
                                "--machine=check-hosts",
                                "--directory=" + folder,
                                "--bind=" + shared + ":/check",
                                "--console=pipe",
                                "--boot"),
                        shared,
                        Map.of());
        long init =
                Await.present(
                        () -> "the machine starts: " + boot.errors() + boot.output(),
                        LIMIT,
                        () ->
                                boot.process()
                                        .descendants()
                                        .filter(each -> isInit(each.pid()))
                                        .map(ProcessHandle::pid)
                                        .findFirst());
        Machine machine = new Machine(boot, init);
        Await.patiently(
                () -> "systemd has started everything",
                LIMIT,
                () ->
                        machine.run("systemctl is-system-running 2>&1 || true")
                                .matches("(?s).*(running|degraded).*"));
        return machine;
    }

    private static boolean isInit(long pid) {
        try {
            return Files.readString(Path.of("/proc/" + pid + "/comm")).equals("systemd\n");
        } catch (IOException gone) {
            return false;
        }
    }

    /** Runs a command as root and returns what it printed; fails when it fails. */
    String run(String command) {
        List<String> line =
                new ArrayList<>(
                        List.of("nsenter", "--target", Long.toString(init), "--mount", "--uts"));
        line.addAll(List.of("--ipc", "--pid", "--root", "--wd", "env", "-i"));
        line.add("PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        line.addAll(List.of("HOME=/root", "sh", "-c", command));
        try {
            Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
            process.getOutputStream().close();
            String output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new AssertionError(
                        command
                                + " ended with "
                                + process.exitValue()
                                + ":\n"
                                + output
                                + "\n"
                                + (command.contains("journalctl")
                                        ? ""
                                        : run(
                                                "journalctl -n 40 -u otelcol-supervisor -u myriarch-updater")));
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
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
        run("systemctl --no-block poweroff --force || true");
        boot.close();
    }
}
