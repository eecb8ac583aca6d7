package dev.myriarch.agent;

import dev.myriarch.base.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The useful part of what collectors say when something is wrong. They begin with every step that
 * led there, and end with what follows from it; hosts with the same mistake get the same text, so
 * that they can be counted together.
 */
public final class ShortCause {
    /** Of a collector that starts and says nothing else; what it said before explains more. */
    public static final String STARTING = "starting";

    private static final String STARTS = "StatusStarting";

    private static final int MAX_LENGTH = 160;
    private static final int DEEPEST = 8;

    /** More than any message needs; the rest of it says nothing new. */
    private static final int MAX_READ = 4_000;

    /** What stands before the mistake, in the words of the collector and its supervisor. */
    private static final List<String> PREFIXES =
            List.of(
                    "error: ",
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
        String start = message.substring(0, Math.min(message.length(), MAX_READ));
        String text = start.replaceAll("\\s+", " ").strip();
        for (Pattern aside : ASIDES) {
            String without = aside.matcher(text).replaceFirst("").strip();
            text = without.isEmpty() ? text : without;
        }
        text = withoutPrefixes(withoutGrpcWrapping(text));
        Matcher unknown = UNKNOWN_TYPE.matcher(text);
        if (unknown.lookingAt()) {
            text = "unknown " + unknown.group(1) + " type " + unknown.group(2);
        }
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH - 1) + "…";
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
