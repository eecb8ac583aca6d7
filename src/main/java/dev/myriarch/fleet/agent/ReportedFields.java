package dev.myriarch.fleet.agent;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Values of some {@link ReportedField reported fields}. Immutable.
 *
 * @param values each of the type of its field, as {@link #with(ReportedField, Object)} sees to
 */
public record ReportedFields(Map<ReportedField<?>, Object> values) {
    public static final ReportedFields NONE = new ReportedFields(Map.of());

    public ReportedFields {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    public <T> Optional<T> get(ReportedField<T> field) {
        return Optional.ofNullable(values.get(field)).map(field.type()::cast);
    }

    public <T> ReportedFields with(ReportedField<T> field, T value) {
        return with(new ReportedFields(Map.of(field, value)));
    }

    /** These, and the newer ones in their place. */
    public ReportedFields with(ReportedFields newer) {
        Map<ReportedField<?>, Object> all = new LinkedHashMap<>(values);
        all.putAll(newer.values);
        return new ReportedFields(all);
    }

    /** The fields whose values differ from those in {@code others}. */
    public ReportedFields changedFrom(ReportedFields others) {
        Map<ReportedField<?>, Object> changed = new LinkedHashMap<>(values);
        changed.entrySet().removeAll(others.values.entrySet());
        return new ReportedFields(changed);
    }

    public boolean isEmpty() {
        return values.isEmpty();
    }
}
