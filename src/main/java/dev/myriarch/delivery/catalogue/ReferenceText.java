package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import java.util.List;
import java.util.stream.Collectors;

/** Writes a source or destination as YAML. Pure. */
public final class ReferenceText {
    /** Arguments that need more characters than this get a line each. */
    private static final int MAX_INLINE_LENGTH = 90;

    private ReferenceText() {}

    /** A list element with its dash in the first column. */
    public static String element(Reference reference) {
        StringBuilder out = new StringBuilder();
        reference
                .fields()
                .entriesOrEmpty()
                .forEach((key, value) ->
                        out.append(out.isEmpty() ? "- " : "  ")
                                .append(
                                        key.equals("with")
                                                ? arguments(reference)
                                                : key + ": " + ParameterValues.yaml(value) + "\n"));
        return out.toString();
    }

    private static String arguments(Reference reference) {
        List<String> entries =
                reference.arguments().entrySet().stream()
                        .map(each -> each.getKey() + ": " + ParameterValues.yaml(each.getValue()))
                        .toList();
        String inline = String.join(", ", entries);
        return inline.length() <= MAX_INLINE_LENGTH
                ? "with: {%s}\n".formatted(inline)
                : entries.stream().collect(Collectors.joining("\n    ", "with:\n    ", "\n"));
    }
}
