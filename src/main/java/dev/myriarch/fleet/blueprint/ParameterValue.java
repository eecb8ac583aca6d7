package dev.myriarch.fleet.blueprint;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Objects;

/** A value that somebody gives a parameter, and where it is written. */
public record ParameterValue(Value value, Origin origin) {
    public ParameterValue {
        Objects.requireNonNull(value, "value");
        Objects.requireNonNull(origin, "origin");
    }

    /** The source of the winning value. Its text is the name in lower case. */
    public enum Source implements LowerCaseEnum {
        DEFAULT,
        FLEET,
        ATTRIBUTE,
        INVENTORY,
        OVERRIDE
    }
}
