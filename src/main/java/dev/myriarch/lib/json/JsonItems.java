package dev.myriarch.lib.json;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import dev.myriarch.lib.base.Value;
import java.io.EOFException;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a list item by item, so that a list of any length takes the memory of one item. Confined to
 * one thread; the caller closes the stream.
 */
public final class JsonItems {
    /** How the library names the place that it has reached. */
    private static final Pattern PLACE = Pattern.compile("line (\\d+) column (\\d+)");

    private final Set<String> fields;
    private final JsonLimits limits;
    private final Bounded source;
    private final JsonReader reader;
    private boolean begun;

    /**
     * @param fields that are kept of every object; others are passed over without being stored
     * @param limits of one item
     */
    public JsonItems(InputStream in, Set<String> fields, JsonLimits limits) {
        this.fields = Set.copyOf(fields);
        this.limits = limits;
        source = new Bounded(new InputStreamReader(in, StandardCharsets.UTF_8.newDecoder()));
        reader = new JsonReader(source);
        reader.setStrictness(Strictness.STRICT);
        reader.setNestingLimit(limits.maximumDepth() + 2);
    }

    /**
     * The next item; empty after the last one.
     *
     * @throws JsonException when this is no list, an item exceeds a limit, or the text ends early
     * @throws IOException when the stream cannot be read
     */
    public Optional<Value> next() throws IOException {
        source.left = limits.maximumBytes();
        try {
            if (!begun) {
                if (reader.peek() != JsonToken.BEGIN_ARRAY) {
                    throw failure("a list is expected");
                }
                reader.beginArray();
                begun = true;
            }
            if (reader.hasNext()) {
                return Optional.of(
                        new JsonValueReader(reader, this::position, limits, fields).item());
            }
            reader.endArray();
            if (reader.peek() != JsonToken.END_DOCUMENT) {
                throw failure("there is more after the list");
            }
            return Optional.empty();
        } catch (EOFException e) {
            throw failure("the text ends too early", e);
        } catch (CharacterCodingException e) {
            throw failure("the content is not UTF-8", e);
        } catch (MalformedJsonException | IllegalStateException e) {
            throw failure("this is not allowed here", e);
        }
    }

    private JsonException failure(String reason) {
        int[] position = position();
        return new JsonException(reason, position[0], position[1]);
    }

    private JsonException failure(String reason, Exception cause) {
        int[] position = position();
        return new JsonException(reason, position[0], position[1], cause);
    }

    private int[] position() {
        Matcher place = PLACE.matcher(reader.toString());
        return place.find()
                ? new int[] {Integer.parseInt(place.group(1)), Integer.parseInt(place.group(2))}
                : new int[] {1, 1};
    }

    /** Ends an item that is too long while it is read, and not when it is in memory. */
    private final class Bounded extends FilterReader {
        private long left;

        Bounded(Reader in) {
            super(in);
        }

        @Override
        public int read(char[] target, int offset, int length) throws IOException {
            if (left < 0) {
                throw failure("an item has more than " + limits.maximumBytes() + " characters");
            }
            int count = super.read(target, offset, length);
            left -= Math.max(0, count);
            return count;
        }
    }
}
