package dev.myriarch.fleet.agent;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The collector's own error in one line, from a health report, a {@link CrashLog} or the output of
 * {@code validate_config}. The supervisor's wrapping and whatever differs between hosts are
 * removed, so that hosts with the same fault get the same text and are counted together.
 */
public final class ShortCause {
    /** Of a collector that starts and says nothing else; what it said before explains more. */
    public static final String STARTING = "starting";

    private static final String STARTS = "StatusStarting";

    private static final int MAX_LENGTH = 240;
    private static final int DEEPEST = 8;

    /** Of a longer error, the start and the end are read. */
    private static final int MAX_READ = 4_000;

    /** What stands before the mistake, in the words of the collector and its supervisor. */
    private static final List<String> PREFIXES =
            List.of(
                    "error: ",
                    "configuration validation failed: ",
                    "config validation failed: exit status 1, output: ",
                    "cannot resolve the configuration: ",
                    "failed to build extensions: ",
                    "failed to start extensions: ",
                    "not retryable error: ",
                    "permanent error: ",
                    "failed to get config: ",
                    "cannot unmarshal the configuration: ",
                    "decoding failed due to the following error(s): ",
                    "invalid configuration: ",
                    "failed to build pipelines: ",
                    "cannot start pipelines: ",
                    "cannot build pipelines: ",
                    "collector server run finished with error: ");

    private static final List<Pattern> ASIDES =
            List.of(
                    // Each host has another number, and the same mistake.
                    Pattern.compile("PID=\\d+ "),
                    Pattern.compile("[:;,.]? ?Agent (?:process )?exited unexpectedly.{0,200}$"),
                    Pattern.compile("[:;,.]? ?Will restart in a bit\\.{3}$"),
                    Pattern.compile(" ?\\(valid values: \\[[^\\]]*+\\]?\\)?"));

    private record Rewrite(Pattern pattern, String replacement) {
        Rewrite(String pattern, String replacement) {
            this(Pattern.compile(pattern), replacement);
        }
    }

    private static final List<Rewrite> REWRITES =
            List.of(
                    new Rewrite(" ?decoding failed due to the following error\\(s\\):", ""),
                    new Rewrite(
                            "'(\\w{1,20})' error reading configuration for \"([^\"]{1,100})\":",
                            "$1::$2:"),
                    // The host's own address, unless it is the fault.
                    new Rewrite(
                            "\\b(listen (?:tcp|udp)[46]? )(?!0\\.0\\.0\\.0:|127\\.0\\.0\\.1:|\\[::1?]:)\\S{1,60}(:\\d{1,5}: bind: (?!cannot assign|The requested address))",
                            "$1$2"),
                    new Rewrite("\\b((?:read|write) (?:tcp|udp)[46]? )\\S{1,60}->", "$1"),
                    // A component in several pipelines fails in whichever is built first.
                    new Rewrite(
                            "(failed to create \"[^\"]{1,100}\" processor), in pipeline \"[^\"]{1,100}\"",
                            "$1"),
                    new Rewrite("validate-config-\\d{1,20}\\.yaml", "validate-config.yaml"),
                    new Rewrite("\\[REDACTED:[0-9a-f]{8}]", "[REDACTED]"));

    private static final Pattern EMPTY_SETTING = Pattern.compile(FailureAdvice.EMPTY_SETTING);

    /** gRPC's wrapping. Its status code is all there is when the description is empty. */
    private static final Pattern GRPC_STATUS =
            Pattern.compile("rpc error: code = (\\w++) desc =( ?)");

    private static final Pattern GRPC_TRANSPORT =
            Pattern.compile(
                    "(?:last connection error: )?connection error: desc = \"(?:transport: )?"
                            + "(?:[Ee]rror while dialing:? )?(.*?)(?:(?<!\\\\)\"|$)");

    private static final Pattern UNKNOWN_TYPE =
            Pattern.compile("'(\\w+?)s?' unknown type: \"([^\"]{1,100})\".*");

    private ShortCause() {}

    /**
     * Of the message with which a configuration failed, or of any other; empty for an empty one.
     */
    public static String of(String message) {
        return Ellipsis.inMiddle(
                CrashLog.parse(message)
                        .map(ShortCause::ofCrash)
                        .orElseGet(() -> normalized(message)),
                MAX_LENGTH);
    }

    private static String ofCrash(CrashLog log) {
        String cause = normalized(log.lastError().orElse(log.message()));
        boolean isUnexplained =
                cause.contains("panic: runtime error: ")
                        || cause.startsWith("fatal error: fault")
                        || log.isCutTrace();
        if (isUnexplained && log.isInStorageRead()) {
            return FailureAdvice.STORAGE_PANIC;
        }
        if (log.isCutTrace()) {
            return cause + FailureAdvice.CUT_TRACE;
        }
        List<String> unset = EMPTY_SETTING.matcher(cause).find() ? log.unsetVariables() : List.of();
        return unset.isEmpty()
                ? cause
                : cause + " (unset environment variable " + String.join(", ", unset) + ")";
    }

    private static String normalized(String message) {
        String text =
                inStableOrder(Ellipsis.inMiddle(message, MAX_READ)).replaceAll("\\s+", " ").strip();
        for (Pattern aside : ASIDES) {
            String without = aside.matcher(text).replaceFirst("").strip();
            text = without.isEmpty() ? text : without;
        }
        text = withoutPrefixes(withoutGrpcWrapping(text));
        for (Rewrite rewrite : REWRITES) {
            text = rewrite.pattern().matcher(text).replaceAll(rewrite.replacement());
        }
        Matcher unknown = UNKNOWN_TYPE.matcher(text);
        if (unknown.lookingAt()) {
            text = "unknown " + unknown.group(1) + " type " + unknown.group(2);
        }
        return text;
    }

    /** A collector lists the errors of several components in the random order of a Go map. */
    private static String inStableOrder(String message) {
        List<String> errors = withoutPrefixes(message).lines().toList();
        return errors.size() > 1 && errors.stream().allMatch(error -> error.contains("::"))
                ? String.join("; ", errors.stream().sorted().toList())
                : message;
    }

    private static String withoutGrpcWrapping(String message) {
        String text =
                GRPC_STATUS
                        .matcher(message)
                        .replaceAll(status -> status.group(2).isEmpty() ? "$1" : "");
        return GRPC_TRANSPORT.matcher(text).replaceAll("$1");
    }

    private static String withoutPrefixes(String message) {
        String text = message;
        boolean again = true;
        while (again) {
            again = false;
            for (String prefix : PREFIXES) {
                if (text.regionMatches(true, 0, prefix, 0, prefix.length())
                        && text.length() > prefix.length()) {
                    text = text.substring(prefix.length());
                    again = true;
                }
            }
        }
        return text;
    }

    /**
     * Why an agent is unhealthy: the error of the innermost component that is.
     *
     * @param tree as the agent reports it
     * @return empty when the agent is healthy or gives no reason
     */
    public static String ofHealth(Value tree) {
        return problem(tree, "", 0).orElseGet(() -> isStarting(tree) ? STARTING : "");
    }

    /** The same, but {@link #STARTING} for every step of a start or restart without an error. */
    public static String ofListedHealth(Value tree) {
        String cause = ofHealth(tree);
        return HealthTransition.matches(tree) && HealthTransition.isStep(cause) ? STARTING : cause;
    }

    private static boolean isStarting(Value tree) {
        return tree instanceof Value.Mapping(Map<String, Value> fields)
                && text(fields.get("status")).filter(STARTS::equals).isPresent();
    }

    private static Optional<String> problem(Value tree, String name, int depth) {
        if (!(tree instanceof Value.Mapping(Map<String, Value> fields)) || depth > DEEPEST) {
            return Optional.empty();
        }
        if (fields.get("healthy") instanceof Value.Bool(boolean healthy) && healthy) {
            return Optional.empty();
        }
        if (fields.get("components") instanceof Value.Mapping(Map<String, Value> components)) {
            for (Map.Entry<String, Value> component : components.entrySet()) {
                Optional<String> inner =
                        problem(component.getValue(), component.getKey(), depth + 1);
                if (inner.isPresent()) {
                    return inner;
                }
            }
        }
        return text(fields.get("lastError"))
                .or(() -> text(fields.get("status")).filter(status -> !status.equals(STARTS)))
                .map(ShortCause::of)
                .map(message -> name.isEmpty() ? message : name + ": " + message);
    }

    private static Optional<String> text(@Nullable Value value) {
        return value instanceof Value.Text(String text) && !text.isBlank()
                ? Optional.of(text)
                : Optional.empty();
    }
}
