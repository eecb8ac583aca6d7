package dev.myriarch.myrctl.edit.search;

import dev.myriarch.fleet.blueprint.entry.ParameterSyntax;
import dev.myriarch.lib.base.Value;
import java.util.Map;
import java.util.Optional;

/**
 * An argument of the step {@code mask} that hides a find. It goes into Git, so it has no part of
 * the value.
 *
 * @param parameter of the step, a list
 * @param element of that list
 */
public record MaskOffer(String parameter, String element) {
    public static final String FIND = "find";
    public static final String FIELDS = "fields";
    public static final String PATTERNS = "patterns";
    private static final int MAX_FIELD_LENGTH = 60;

    static MaskOffer pattern(String pattern) {
        return new MaskOffer(PATTERNS, pattern);
    }

    /** Empty for a name that the step rejects, or that may be data itself. */
    static Optional<MaskOffer> field(String name) {
        boolean isName =
                name.length() <= MAX_FIELD_LENGTH
                        && name.matches("[\\w-]++(\\.[\\w-]++)*+")
                        && !RandomStrings.isOpaque(name)
                        && ParameterSyntax.FIELD.problem(Value.of(name), Map.of()).isEmpty();
        return isName ? Optional.of(new MaskOffer(FIELDS, name)) : Optional.empty();
    }
}
