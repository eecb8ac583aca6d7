package dev.myriarch.blueprint;

import dev.myriarch.base.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything that the check and the text of a configuration depend on. The layers stand for the
 * merged tree, and so for where everything is written.
 *
 * @param tree without templates
 * @param findings of the steps before
 */
record EvaluatedTree(
        Chain chain,
        List<String> layers,
        Map<String, ParameterValue.Source> sources,
        Value tree,
        Optional<ComponentSet> components,
        Optional<String> collectorVersion,
        List<Finding> findings) {
    EvaluatedTree {
        layers = List.copyOf(layers);
        sources = Map.copyOf(sources);
        findings = List.copyOf(findings);
    }

    /** The tree says nearly everything, and a chain is a large thing to go through. */
    @Override
    public int hashCode() {
        return tree.hashCode();
    }

    /** Whether it may be remembered without a text: it may have come with somebody's question. */
    boolean isSmall() {
        return length(tree) <= RenderMemory.MOST_BYTES;
    }

    /** About as many characters as the text of a value has. */
    private static long length(Value value) {
        return switch (value) {
            case Value.Text(String text) -> text.length() + 1L;
            case Value.Sequence(var elements) ->
                    elements.stream().mapToLong(each -> 2 + length(each)).sum();
            case Value.Mapping(var entries) ->
                    entries.entrySet().stream()
                            .mapToLong(entry ->
                                    2L + entry.getKey().length() + length(entry.getValue()))
                            .sum();
            case Value.Int _, Value.Decimal _, Value.Bool _, Value.Null _ -> 1;
        };
    }
}
