package dev.myriarch.lib.base.names;

import java.util.Locale;

/**
 * An enum whose constants appear in lower case outside the program: in the API, the database, the
 * repository, settings or metrics. Renaming a constant therefore breaks a released interface.
 */
public interface LowerCaseEnum {
    String name();

    /** Returns {@code rolled_back} for the constant {@code ROLLED_BACK}. */
    default String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
