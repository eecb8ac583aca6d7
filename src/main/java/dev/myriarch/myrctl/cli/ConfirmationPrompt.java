package dev.myriarch.myrctl.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import picocli.CommandLine.Option;

/**
 * Prompts for confirmation before a command changes many hosts. {@code --yes} skips the prompt and
 * is required without a terminal.
 */
public final class ConfirmationPrompt {
    private static final int MAX_ANSWER_LENGTH = 100;

    @Option(
            names = {"-y", "--yes"},
            description = "Skips the confirmation prompt. Required in CI.")
    private boolean isGiven;

    public boolean isSkipped() {
        return isGiven;
    }

    /**
     * @param question without a question mark
     */
    public void ask(CliContext cli, String question) {
        if (isGiven) {
            return;
        }
        if (!cli.hasPerson()) {
            throw CommandException.trouble(
                    "can't ask for confirmation without a terminal, so add --yes");
        }
        cli.err().print(question + "? [y/N] ");
        cli.err().flush();
        String answer = line(cli).strip().toLowerCase(Locale.ROOT);
        if (!answer.equals("y") && !answer.equals("yes")) {
            throw CommandException.negative("nothing was done");
        }
    }

    private static String line(CliContext cli) {
        byte[] typed = new byte[MAX_ANSWER_LENGTH];
        int length = 0;
        try {
            for (int next = cli.in().read();
                    next >= 0 && next != '\n' && length < typed.length;
                    next = cli.in().read()) {
                typed[length++] = (byte) next;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new String(typed, 0, length, StandardCharsets.UTF_8);
    }
}
