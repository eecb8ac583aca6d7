package dev.myriarch.delivery.rollout;

import dev.myriarch.delivery.rollout.CheckSample.Outcome;
import dev.myriarch.delivery.rollout.CheckState.Standing;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import java.math.BigInteger;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The stored form of how far the checks of a wave are. */
public final class CheckStateJson {
    private CheckStateJson() {}

    /** An object, because the database keeps only those; empty for a wave without checks. */
    public static Value.Mapping write(List<CheckState> checks) {
        return checks.isEmpty()
                ? Value.emptyMapping()
                : new Value.Mapping(
                        Map.of(
                                "checks",
                                new Value.Sequence(
                                        checks.stream().map(CheckStateJson::write).toList())));
    }

    private static Value write(CheckState state) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("name", Value.of(state.name()));
        entries.put("standing", Value.of(state.standing().text()));
        entries.put("passes", Value.of(state.passes()));
        entries.put("since", Value.of(state.since().toString()));
        entries.put("nextAt", Value.of(state.nextAt().toString()));
        state.before().ifPresent(before -> entries.put("before", Value.of(before)));
        entries.put("query", Value.of(state.query()));
        entries.put(
                "samples",
                new Value.Sequence(state.samples().stream().map(CheckStateJson::write).toList()));
        return new Value.Mapping(entries);
    }

    private static Value write(CheckSample sample) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("at", Value.of(sample.at().toString()));
        sample.value().ifPresent(value -> entries.put("value", Value.of(value)));
        sample.ratio().ifPresent(ratio -> entries.put("ratio", Value.of(ratio)));
        entries.put("outcome", Value.of(sample.outcome().text()));
        entries.put("text", Value.of(sample.text()));
        return new Value.Mapping(entries);
    }

    /** Reads what {@link #write} wrote; anything else is an internal error. */
    public static List<CheckState> read(Value.Mapping stored) {
        return stored.entries().isEmpty()
                ? List.of()
                : JsonObject.ofStored(stored, "the checks of a wave").objects("checks").stream()
                        .map(CheckStateJson::state)
                        .toList();
    }

    private static CheckState state(JsonObject state) {
        return new CheckState(
                state.text("name"),
                Standing.of(state.text("standing")),
                (int) state.integer("passes", 0, Integer.MAX_VALUE),
                Instant.parse(state.text("since")),
                Instant.parse(state.text("nextAt")),
                number(state, "before"),
                state.text("query"),
                state.objects("samples").stream().map(CheckStateJson::sample).toList());
    }

    private static CheckSample sample(JsonObject sample) {
        return new CheckSample(
                Instant.parse(sample.text("at")),
                number(sample, "value"),
                number(sample, "ratio"),
                Outcome.of(sample.text("outcome")),
                sample.text("text"));
    }

    private static Optional<Double> number(JsonObject object, String key) {
        return object.value(key)
                .map(value ->
                        switch (value) {
                            case Value.Decimal(double number) -> number;
                            case Value.Int(BigInteger number) -> number.doubleValue();
                            default -> throw object.invalid(key, "must be a number");
                        });
    }
}
