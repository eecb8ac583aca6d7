package dev.myriarch.delivery.install.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.myriarch.lib.base.output.ShellWords;
import dev.myriarch.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A command on a machine's pseudo-terminal, whose questions a check answers. Ends with the machine.
 */
final class Terminal {
    private final Process process;
    private final Path output;
    private int answeredUpTo;

    private Terminal(Process process, Path output) {
        this.process = process;
        this.output = output;
    }

    static Terminal start(Machine machine, String user, String command) throws IOException {
        Path output = Files.createTempFile(machine.file("/root"), "terminal", ".log");
        String script =
                "cd ~%1$s; runuser -u %1$s -- script -qec %2$s /dev/null"
                        .formatted(user, ShellWords.quote(command));
        return new Terminal(
                new ProcessBuilder(machine.commandLine(script))
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start(),
                output);
    }

    /** Waits for a new prompt that starts with {@code question}, and types a line. */
    Terminal answer(String question, String answer) throws IOException {
        Await.patiently(
                () -> "the question «%s» after:\n%s".formatted(question, screen()),
                HostLab.LONG,
                () -> {
                    String unread = screen().substring(answeredUpTo);
                    return unread.endsWith(": ")
                            && unread.startsWith(question, unread.lastIndexOf('\n') + 1);
                });
        answeredUpTo = screen().length();
        process.getOutputStream().write((answer + "\n").getBytes(UTF_8));
        process.getOutputStream().flush();
        return this;
    }

    /** Returns what the user has seen. */
    String awaitSuccess() {
        Await.patiently(
                () -> "the command ends:\n" + screen(), HostLab.LONG, () -> !process.isAlive());
        return new Shell.Result(process.exitValue(), screen()).require("the command");
    }

    private String screen() {
        try {
            return new String(Files.readAllBytes(output), UTF_8).replace("\r", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
