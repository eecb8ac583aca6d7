package dev.myriarch.lib.yaml;

import dev.myriarch.lib.base.TextDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

/**
 * A scalar at its place in a file, which can be written anew while every other character of the
 * file stays: comments, order, quotes and line ends. Immutable.
 */
public final class WrittenScalar {
    /** Means the same in every style, and ends none. */
    private static final Pattern HARMLESS = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:/@-]*");

    private static final Pattern STEP = Pattern.compile("\\[[0-9]{1,4}\\]|\\.?[^.\\[\\]]+");

    private final String before;
    private final String value;
    private final String after;
    private final Map<String, String> beside;

    private WrittenScalar(String before, String value, String after, Map<String, String> beside) {
        this.before = before;
        this.value = value;
        this.after = after;
        this.beside = Map.copyOf(beside);
    }

    /**
     * Finds a scalar in any of the documents of a file.
     *
     * @param path keys with dots between them, and {@code [0]} for the first element of a list
     * @throws YamlException when the file is no YAML, or has no such scalar that stands there in
     *     one piece
     */
    public static WrittenScalar find(byte[] file, String path) {
        if (!TextDecoder.charset(file).equals(StandardCharsets.UTF_8)) {
            throw Search.failure("the file is not in UTF-8; save it as UTF-8");
        }
        YamlReader.read(file, YamlLimits.defaults());
        return new Search(new String(file, StandardCharsets.UTF_8), path).result();
    }

    /** Empty also for null. */
    public String value() {
        return value;
    }

    /** The text of another scalar of the same map; empty also for null. */
    public Optional<String> beside(String key) {
        return Optional.ofNullable(beside.get(key));
    }

    /**
     * The file with another value.
     *
     * @param other letters, digits and {@code ._:/@-} only, a letter or digit first
     */
    public byte[] with(String other) {
        if (!HARMLESS.matcher(other).matches()) {
            throw new IllegalArgumentException("not written without care: " + other);
        }
        return (before + other + after).getBytes(StandardCharsets.UTF_8);
    }

    /** The file with an empty text there. */
    public byte[] emptied() {
        boolean isQuoted = before.endsWith("\"") || before.endsWith("'");
        return (before + (isQuoted ? "" : "\"\"") + after).getBytes(StandardCharsets.UTF_8);
    }

    private record Found(ScalarEvent event, Map<String, String> beside) {}

    /**
     * Goes through the events of a file that was read without an error, so the depth is bounded.
     * Confined to one call.
     */
    private static final class Search {
        private static final String MARK = "\uFEFF";

        private final String text;
        private final int mark;
        private final String path;
        private final YamlEvents events;
        private final List<Found> found = new ArrayList<>();
        private boolean isElsewhere;

        Search(String text, String path) {
            this.text = text;
            this.mark = text.startsWith(MARK) ? 1 : 0;
            this.path = path;
            // The parser does not know these two escapes; the places of all others stay the same.
            String parsed =
                    new LineEnds(text.substring(mark))
                            .plain()
                            .replace("\\L", "\\N")
                            .replace("\\P", "\\N");
            LoadSettings settings =
                    LoadSettings.builder()
                            .setLabel("file")
                            .setCodePointLimit(Integer.MAX_VALUE)
                            .build();
            this.events = new YamlEvents(new Parse(settings).parseString(parsed).iterator());
        }

        WrittenScalar result() {
            List<String> steps = steps(path);
            Event event = events.next();
            while (event.getEventId() != Event.ID.StreamEnd) {
                if (event.getEventId() == Event.ID.DocumentStart) {
                    value(events.next(), Optional.of(steps), Map.of());
                }
                event = events.next();
            }
            if (found.size() == 1) {
                return written(found.getFirst());
            }
            throw failure(
                    found.size() > 1
                            ? "several documents of the file have " + path
                            : isElsewhere
                                    ? path + " is an alias; name the place where the value stands"
                                    : "the file has no value at " + path);
        }

        private static List<String> steps(String path) {
            List<String> steps = new ArrayList<>();
            Matcher step = STEP.matcher(path);
            int end = 0;
            while (step.lookingAt()) {
                steps.add(step.group());
                end = step.end();
                step.region(end, path.length());
            }
            if (end < path.length() || steps.isEmpty()) {
                throw failure(path + " is not a path of keys separated by dots");
            }
            return steps.stream()
                    .map(each -> each.startsWith(".") ? each.substring(1) : each)
                    .toList();
        }

        /**
         * @param rest the way that is left; empty for what only has to be passed over
         */
        private void value(Event event, Optional<List<String>> rest, Map<String, String> around) {
            switch (event.getEventId()) {
                case Scalar -> {
                    if (rest.filter(List::isEmpty).isPresent()) {
                        found.add(new Found((ScalarEvent) event, around));
                    }
                }
                case Alias -> isElsewhere |= rest.isPresent();
                case MappingStart -> mapping(rest);
                case SequenceStart -> sequence(rest);
                default -> throw new IllegalStateException("no value: " + event.getEventId());
            }
        }

        private void mapping(Optional<List<String>> rest) {
            Map<String, String> scalars = new HashMap<>();
            Event key = events.next();
            while (key.getEventId() != Event.ID.MappingEnd) {
                String name = key instanceof ScalarEvent scalar ? scalar.getValue() : "";
                Optional<List<String>> next = next(rest, name);
                isElsewhere |= rest.isPresent() && name.equals("<<");
                Event value = events.next();
                if (value instanceof ScalarEvent scalar && !isNull(scalar)) {
                    scalars.put(name, scalar.getValue());
                }
                value(value, next, scalars);
                key = events.next();
            }
        }

        private static boolean isNull(ScalarEvent scalar) {
            return scalar.isPlain()
                    && PlainScalar.resolve(scalar.getValue()).tag() == PlainScalar.Tag.NULL;
        }

        private void sequence(Optional<List<String>> rest) {
            int index = 0;
            Event element = events.next();
            while (element.getEventId() != Event.ID.SequenceEnd) {
                value(element, next(rest, "[" + index + "]"), Map.of());
                index++;
                element = events.next();
            }
        }

        private static Optional<List<String>> next(Optional<List<String>> rest, String step) {
            return rest.filter(steps -> !steps.isEmpty() && steps.getFirst().equals(step))
                    .map(steps -> steps.subList(1, steps.size()));
        }

        private WrittenScalar written(Found scalar) {
            ScalarEvent event = scalar.event();
            String quote =
                    switch (event.getScalarStyle()) {
                        case PLAIN, JSON_SCALAR_STYLE -> "";
                        case SINGLE_QUOTED -> "'";
                        case DOUBLE_QUOTED -> "\"";
                        case LITERAL, FOLDED -> throw failure(path + " is a multi-line string");
                    };
            String value = event.getValue();
            int end =
                    text.offsetByCodePoints(mark, event.getEndMark().map(Mark::getIndex).orElse(0));
            String whole = quote + value + quote;
            int start = end - whole.length();
            if (start < mark || !text.startsWith(whole, start)) {
                throw failure(path + " is written with escapes or in several lines");
            }
            // Nothing at all stands right behind the colon of its key.
            boolean isBare = whole.isEmpty() && text.startsWith(":", start - 1);
            if (isNull(event) && (event.getTag().isPresent() || (whole.isEmpty() && !isBare))) {
                throw failure("%s has no value; write \"\" at least".formatted(path));
            }
            return new WrittenScalar(
                    text.substring(0, start) + (isBare ? " " : quote),
                    isNull(event) ? "" : value,
                    quote + text.substring(end),
                    scalar.beside());
        }

        private static YamlException failure(String reason) {
            return new YamlException(reason, new Position(1, 1));
        }
    }
}
