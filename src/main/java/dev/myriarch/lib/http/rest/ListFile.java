package dev.myriarch.lib.http.rest;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.output.Csv;
import dev.myriarch.lib.json.Json;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Gatherers;

/** A list of any length as a file, which is made while it is sent. */
public final class ListFile {
    /** Items that are read at once: little memory, and few statements. */
    public static final int PIECE = 500;

    private ListFile() {}

    /** Gives the items one after the other. */
    @FunctionalInterface
    public interface Items {
        void forEach(Taker taker) throws IOException;
    }

    /** Takes an item, and waits until the client has taken those before it. */
    @FunctionalInterface
    public interface Taker {
        void take(Value.Mapping item) throws IOException;
    }

    /**
     * @param format not JSON, which has pages
     * @param name of the file, without its end
     * @param columns keys of the items, which are the columns of CSV
     */
    public static ApiResponse of(
            ListFormat format, String name, List<String> columns, Items items) {
        return new ApiResponse.Stream(
                format.mediaType() + "; charset=utf-8",
                OptionalLong.empty(),
                out -> {
                    Writer writer =
                            new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
                    if (format == ListFormat.EXCEL) {
                        writer.write("\uFEFF");
                    }
                    if (format != ListFormat.NDJSON) {
                        writer.write(Csv.line(columns.stream().map(Csv::cell)));
                        items.forEach(item -> writer.write(line(columns, item)));
                    } else {
                        items.forEach(item -> writer.write(Json.write(item) + "\n"));
                    }
                    writer.flush();
                },
                Map.of(
                        "Content-Disposition",
                        "attachment; filename=\"%s.%s\"".formatted(name, format.extension())));
    }

    /**
     * For lists whose order changes while they are sent, where paging would skip and repeat items.
     * The keys fix the order; an item that is gone when its turn comes is left out.
     */
    public static <K> Items byKeys(
            List<K> keys,
            BooleanSupplier stillAllowed,
            Function<List<K>, Map<K, Value.Mapping>> read) {
        return taker -> {
            for (List<K> piece : keys.stream().gather(Gatherers.windowFixed(PIECE)).toList()) {
                requireAllowed(stillAllowed);
                Map<K, Value.Mapping> items = read.apply(piece);
                for (K key : piece) {
                    Value.Mapping item = items.get(key);
                    if (item != null) {
                        taker.take(item);
                    }
                }
            }
        };
    }

    /** Call before each piece: a slow client may take hours, and lose its access meanwhile. */
    public static void requireAllowed(BooleanSupplier stillAllowed) throws IOException {
        if (!stillAllowed.getAsBoolean()) {
            throw new ResponseAbortedException(
                    "the credential of the caller ended, or allows less now");
        }
    }

    static String line(List<String> columns, Value.Mapping item) {
        return Csv.line(
                columns.stream()
                        .map(column -> cell(item.entries().getOrDefault(column, Value.ofNull()))));
    }

    private static String cell(Value value) {
        return switch (value) {
            case Value.Null _ -> "";
            case Value.Text(String text) -> Csv.cell(text);
            case Value.Int _, Value.Decimal _, Value.Bool _ -> Json.write(value);
            case Value.Sequence _, Value.Mapping _ -> Csv.cell(Json.write(value));
        };
    }
}
