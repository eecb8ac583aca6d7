package dev.myriarch.updater.host;

import dev.myriarch.updater.install.CollectorPreparation;
import dev.myriarch.updater.install.DownloadListener;
import dev.myriarch.updater.install.HostService.Identity;
import dev.myriarch.updater.install.OfferedPackage;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes a collector ready in a child process of the same program, which gives all memory back when
 * it ends. Thread-safe.
 */
public final class ChildPreparation implements CollectorPreparation {
    private final List<String> command;
    private volatile Optional<Process> running = Optional.empty();

    /**
     * @param command that starts {@link PreparationChild#run} with the same settings
     */
    public ChildPreparation(List<String> command) {
        this.command = List.copyOf(command);
    }

    @Override
    public String prepare(
            OfferedPackage offer, Path staging, Identity service, DownloadListener download)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command);
        forgetLauncher(builder.environment());
        Process child = builder.start();
        running = Optional.of(child);
        Thread.ofPlatform().daemon().name("updater-child-log").start(() -> passOnLog(child));
        // The child ends when its input does: it stays open as long as this process lives.
        // UTF-8 whatever the host speaks: every bundle has a dash that ASCII lacks.
        try (Writer input = child.outputWriter(StandardCharsets.UTF_8);
                BufferedReader output = child.inputReader(StandardCharsets.UTF_8)) {
            input.write(new PreparationRequest(offer, staging, service).toLine() + "\n");
            input.flush();
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                int space = line.indexOf(' ');
                String text = line.substring(space + 1);
                switch (space < 0 ? line : line.substring(0, space)) {
                    case PreparationChild.DOWNLOADED -> download.completed();
                    case PreparationChild.PERCENT -> download.progressed(Integer.parseInt(text));
                    case PreparationChild.PREPARED -> {
                        return text;
                    }
                    case PreparationChild.FAILED -> throw new IOException(text);
                    default -> {
                        // Words of the platform, such as a warning about its options.
                    }
                }
            }
            throw new IOException("package preparation exited early; see the log");
        } finally {
            running = Optional.empty();
            child.descendants().forEach(ProcessHandle::destroyForcibly);
            // By its handle, so that its last lines can still be read.
            child.toHandle().destroyForcibly();
        }
    }

    /** A service of Windows has no standard error that a child could inherit. */
    private static void passOnLog(Process child) {
        try (InputStream log = child.getErrorStream()) {
            log.transferTo(System.err);
        } catch (IOException ended) {
            // How it ended is in its output.
        }
    }

    /**
     * The launcher of an application image sets this variable for itself. A child launcher that
     * inherits it takes its first argument for a class name.
     */
    static void forgetLauncher(Map<String, String> environment) {
        environment.remove("_JPACKAGE_LAUNCHER");
    }

    @Override
    public void cancel() {
        // By its handle, which leaves the output open: the end of that is what is waited for.
        running.map(Process::toHandle).ifPresent(ProcessHandle::destroyForcibly);
    }
}
