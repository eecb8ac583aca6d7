package dev.myriarch.fleet.gitops.setting;

import dev.myriarch.lib.base.Value;
import java.util.List;

/** The values that a {@link PolicySetting} accepts, and its default in a file. */
public sealed interface SettingType {
    record Flag(boolean byDefault) implements SettingType {}

    record Range(int byDefault, int min, int max) implements SettingType {}

    /** A limit on an increase: a number from {@code min} to {@code max}, or 0 for no limit. */
    record Factor(int byDefault, int min, int max) implements SettingType {}

    /** A duration in Go's form, not negative. */
    record Time(String byDefault) implements SettingType {}

    record Text(String byDefault) implements SettingType {}

    /** The first value is the default. */
    record Choice(List<String> values) implements SettingType {}

    default Value defaultValue() {
        return switch (this) {
            case Flag flag -> Value.of(flag.byDefault());
            case Range range -> Value.of(range.byDefault());
            case Factor factor -> Value.of((double) factor.byDefault());
            case Time time -> Value.of(time.byDefault());
            case Text text -> Value.of(text.byDefault());
            case Choice choice -> Value.of(choice.values().getFirst());
        };
    }
}
