package dev.myriarch.bench;

import java.util.List;

/**
 * Selects the cases of a benchmark whose name contains one of the parts, or all cases if there is
 * no part.
 */
public record NameFilter(List<String> parts) {
    public NameFilter {
        parts = List.copyOf(parts);
    }

    public boolean matches(String name) {
        return parts.isEmpty() || parts.stream().anyMatch(name::contains);
    }

    /** The parts that select nothing, for example because their case was renamed. */
    public List<String> unmatched(List<String> names) {
        return parts.stream()
                .filter(part -> names.stream().noneMatch(name -> name.contains(part)))
                .toList();
    }
}
