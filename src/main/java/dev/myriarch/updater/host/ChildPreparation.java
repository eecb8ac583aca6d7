package dev.myriarch.updater.host;

import dev.myriarch.updater.install.HostService.Identity;
import dev.myriarch.updater.install.PackageOffer;
import dev.myriarch.updater.install.Preparation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes a collector ready in a child process of the same program, which gives all memory back when
 * it ends. Thread-safe.
 */
public final class ChildPreparation implements Preparation {
    private final List<String> command;
    private volatile Optional<Process> running = Optional.empty();

    /**
     * @param command that starts {@link PreparationChild#run} with the same settings
     */
    public ChildPreparation(List<String> command) {
        this.command = List.copyOf(command);
    }

    @Override
    public String prepare(PackageOffer offer, Path staging, Identity service, Runnable downloaded)
            throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        forgetLauncher(builder.environment());
        Process child = builder.start();
        running = Optional.of(child);
        // The child ends when its input does: it stays open as long as this process lives.
        try (Writer input = child.outputWriter();
                BufferedReader output = child.inputReader()) {
            input.write(new PreparationRequest(offer, staging, service).toLine() + "\n");
            input.flush();
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                int space = line.indexOf(' ');
                String text = line.substring(space + 1);
                switch (space < 0 ? line : line.substring(0, space)) {
                    case PreparationChild.DOWNLOADED -> downloaded.run();
                    case PreparationChild.PREPARED -> {
                        return text;
                    }
                    case PreparationChild.FAILED -> throw new IOException(text);
                    default -> {
                        // Words of the platform, such as a warning about its options.
                    }
                }
            }
            throw new IOException("the preparation ended before it was done, see the log");
        } finally {
            running = Optional.empty();
            child.descendants().forEach(ProcessHandle::destroyForcibly);
            child.destroyForcibly();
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
