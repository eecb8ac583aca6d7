package dev.myriarch.myrctl;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import picocli.CommandLine.Option;

/**
 * Prompts for confirmation before a command changes many hosts. {@code --yes} skips the prompt and
 * is required without a terminal.
 */
final class Consent {
    private static final int MAX_ANSWER_LENGTH = 100;

    @Option(
            names = {"-y", "--yes"},
            description = "Skips the confirmation prompt. Required in CI.")
    private boolean isGiven;

    /**
     * @param question without a question mark
     */
    void ask(Surroundings surroundings, String question) {
        if (isGiven) {
            return;
        }
        if (!surroundings.hasPerson()) {
            throw CommandException.trouble(
                    "can't ask for confirmation without a terminal, so add --yes");
        }
        surroundings.err().print(question + "? [y/N] ");
        surroundings.err().flush();
        String answer = line(surroundings).strip().toLowerCase(Locale.ROOT);
        if (!answer.equals("y") && !answer.equals("yes")) {
            throw CommandException.negative("nothing was done");
        }
    }

    private static String line(Surroundings surroundings) {
        byte[] typed = new byte[MAX_ANSWER_LENGTH];
        int length = 0;
        try {
            for (int next = surroundings.in().read();
                    next >= 0 && next != '\n' && length < typed.length;
                    next = surroundings.in().read()) {
                typed[length++] = (byte) next;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new String(typed, 0, length, StandardCharsets.UTF_8);
    }
}
