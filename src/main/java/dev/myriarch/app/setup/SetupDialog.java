package dev.myriarch.app.setup;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.SecretText;
import dev.myriarch.lib.base.TextException;
import dev.myriarch.lib.base.output.ControlCharacters;
import dev.myriarch.lib.http.tls.TlsFileException;
import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.lib.settings.SecretFile;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Takes values from options or from the user, and prints results. Confined to one thread. */
final class SetupDialog {
    private static final String NONE = "none";

    /** A URL with a password, or with a token as its user. */
    private static final Pattern CREDENTIALS = Pattern.compile("(?i)https?://.*@|://.*:.*@");

    private final Optional<Prompt> prompt;
    private final PrintWriter out;
    private final Map<String, String> answers = new HashMap<>();
    private final Map<String, Optional<Secret>> secrets = new HashMap<>();
    private boolean isRetry;
    private boolean isInputClosed;

    /** Reads one answer; empty at the end of the input. */
    interface Prompt {
        Optional<String> read(String question, boolean hidden);
    }

    /**
     * @param prompt empty if init must not ask
     */
    SetupDialog(Optional<Prompt> prompt, PrintWriter out) {
        this.prompt = prompt;
        this.out = out;
    }

    /**
     * Runs a step. After a failure on a terminal, the step asks again, with the previous values as
     * defaults. So every step must have a question.
     */
    <T> T step(String subject, Supplier<T> step) {
        isRetry = false;
        while (true) {
            try {
                return step.get();
            } catch (StartupException
                    | ConfigException
                    | TlsFileException
                    | TextException
                    | InvalidPathException e) {
                String message = subject + ": " + ControlCharacters.replace(describe(e));
                if (prompt.isEmpty() || isInputClosed) {
                    throw new StartupException(message, e);
                }
                print("ERROR: " + QuestionNames.insteadOfOptions(message));
                isRetry = true;
            }
        }
    }

    /** Omits file positions, because the user has not seen the generated settings. */
    static String describe(RuntimeException failure) {
        return failure instanceof ConfigException wrong
                ? wrong.problems().stream()
                        .map(each -> each.path() + ": " + each.message())
                        .collect(Collectors.joining("; "))
                : String.valueOf(failure.getMessage());
    }

    boolean isInteractive() {
        return prompt.isPresent();
    }

    boolean isRetry() {
        return isRetry;
    }

    /**
     * A value that only the user can choose.
     *
     * @param suggestion the default of the question, or empty
     * @param ifMissing the error if there is neither an option nor an answer
     */
    String required(String question, @Nullable String option, String suggestion, String ifMissing) {
        String value = text(question, option, prompt.isPresent() ? suggestion : "");
        if (value.isEmpty()) {
            throw new StartupException(ifMissing);
        }
        return value;
    }

    String text(String question, @Nullable String option, String fallback) {
        String known = answers.getOrDefault(question, option == null ? fallback : option);
        if (prompt.isEmpty() || (option != null && !isRetry)) {
            return known;
        }
        if (CREDENTIALS.matcher(known).find()) {
            known = "";
        }
        String typed = read(question + (known.isEmpty() ? "" : " [" + known + "]"), false);
        if (typed.isEmpty()) {
            return known;
        }
        answers.put(question, typed);
        return typed;
    }

    /** For a value that few users need: asks only after the step has failed. */
    Optional<String> optionalOnRetry(String question, @Nullable String option) {
        return isRetry
                ? Optional.of(text(question, option, NONE))
                        .filter(value -> !value.equals(NONE) && !value.isEmpty())
                : Optional.ofNullable(option);
    }

    /** Expands {@code ~/}, because no shell has seen an answer. */
    Path path(String answer) {
        return answer.startsWith("~/")
                ? Path.of(System.getProperty("user.home"), answer.substring(2))
                : Path.of(answer);
    }

    /** Chooses between two ways, each of which has an option. */
    boolean confirm(String question, boolean yes, boolean no, String ifMissing) {
        String option = yes ? "yes" : no ? "no" : null;
        return switch (required(question, option, "yes", ifMissing).toLowerCase(Locale.ROOT)) {
            case "y", "yes" -> true;
            case "n", "no" -> false;
            default -> {
                answers.remove(question);
                throw new StartupException("answer yes or no");
            }
        };
    }

    /**
     * From the option's file, or typed without echo. As in other questions, Enter keeps the
     * previous answer.
     */
    Optional<Secret> secret(String question, String optionName, @Nullable Path file) {
        if (prompt.isPresent() && (file == null || isRetry)) {
            String typed = read(question + secretDefault(question, file), true);
            if (!typed.isEmpty()) {
                secrets.put(
                        question,
                        typed.equals(NONE)
                                ? Optional.empty()
                                : Optional.of(SecretText.read(typed)));
            }
            if (secrets.containsKey(question)) {
                return secrets.get(question);
            }
        }
        if (file != null && !Files.exists(file)) {
            // The argument may be the secret itself, so the message does not repeat it.
            throw new StartupException(optionName + " must name an existing file with the secret");
        }
        return Optional.ofNullable(file).map(path -> new SecretFile(optionName, path).read());
    }

    private String secretDefault(String question, @Nullable Path file) {
        if (secrets.containsKey(question)) {
            return secrets.get(question).isPresent() ? " [as before; or type none]" : " [none]";
        }
        // A path that does not exist may be the secret itself.
        return file != null && Files.exists(file) ? " [from " + file + "]" : "";
    }

    private String read(String question, boolean hidden) {
        Optional<String> line = prompt.orElseThrow().read(question + ": ", hidden);
        isInputClosed = line.isEmpty();
        return line.orElseThrow(() -> new StartupException("canceled")).strip();
    }

    void passed(String result) {
        print("OK: " + ControlCharacters.replace(result));
    }

    void warn(String warning) {
        print("WARNING: " + ControlCharacters.replace(warning));
    }

    void print(String text) {
        out.println(text);
        out.flush();
    }
}
