package dev.myriarch.delivery.rollout.expectation;

import dev.myriarch.fleet.gitops.model.ChangeObject;
import dev.myriarch.fleet.gitops.model.ChangeObject.Drop;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.CanonicalYaml;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A file with a new {@code Change}.
 *
 * @param path inside the innermost boundary that has all of the fleets
 */
public record ChangeDraft(String path, List<String> fleets, String yaml) {
    private static final int MAX_PREFIX = 40;

    public ChangeDraft {
        fleets = List.copyOf(fleets);
    }

    /**
     * What a file declares.
     *
     * @param drops by fleet
     * @param named the sources and services that the author means to drop completely. Any other
     *     total loss makes the file invalid until the author confirms it
     */
    public record Spec(
            List<String> fleets,
            List<DeclaredEffect> effects,
            Map<String, List<Drop>> drops,
            Set<String> named) {
        public String yaml(String name) {
            return "apiVersion: %s\nkind: Change\nmetadata: {name: %s}\nspec:\n%s"
                    .formatted(Brand.API_VERSION, name, body());
        }

        private String body() {
            List<Drop> own =
                    fleets.stream()
                            .flatMap(each -> drops.getOrDefault(each, List.of()).stream())
                            .distinct()
                            .sorted(
                                    Comparator.comparing((Drop each) -> !each.losesEverything())
                                            .thenComparing(this::isConfirmed))
                            .toList();
            int omitted = own.size() - ChangeObject.MAX_DROPS;
            return "  fleets: [%s]\n"
                            .formatted(
                                    fleets.stream()
                                            .map(ChangeDraft::scalar)
                                            .collect(Collectors.joining(", ")))
                    + list("expect", effects.stream().map(DeclaredEffect::yaml))
                    + list(
                            "drops",
                            own.stream()
                                    .limit(ChangeObject.MAX_DROPS)
                                    .map(each -> row(each, isConfirmed(each))))
                    + (omitted > 0 ? "    # and %d more\n".formatted(omitted) : "");
        }

        private static String list(String key, Stream<String> entries) {
            String lines =
                    entries.map(each -> "    - " + each + "\n").collect(Collectors.joining());
            return lines.isEmpty() ? "" : "  " + key + ":\n" + lines;
        }

        private boolean isConfirmed(Drop drop) {
            return drop.losesEverything() && named.contains(nameOf(drop));
        }
    }

    /** One entry in the list of what a change drops. */
    public static String row(Drop drop, boolean isConfirmed) {
        return "{%s%s: '%s', dropped: %d, of: %d%s}"
                .formatted(
                        drop.signal().map(each -> "signal: " + each.text() + ", ").orElse(""),
                        kindOf(drop),
                        nameOf(drop).replace("'", "''"),
                        drop.dropped(),
                        drop.of(),
                        isConfirmed ? ", all: true" : "");
    }

    /** Returns "source" or "service". */
    public static String kindOf(Drop drop) {
        return drop.service().isPresent() ? "service" : "source";
    }

    /** The name by which an author confirms a total loss. */
    public static String nameOf(Drop drop) {
        return drop.service().or(drop::source).orElse("");
    }

    /** The name depends on the revision, so that the same effect can be declared again later. */
    static ChangeDraft of(Snapshot repository, Spec spec) {
        List<String> fleets = spec.fleets();
        String id = spec.effects().getFirst().component().id().toLowerCase(Locale.ROOT);
        String name =
                (id.substring(0, Math.min(id.length(), MAX_PREFIX))
                                + "-"
                                + Sha256.hex(
                                                (repository.revision() + spec.body())
                                                        .getBytes(StandardCharsets.UTF_8))
                                        .substring(0, 7))
                        .replaceAll("[^a-z0-9]+", "-")
                        .replaceFirst("^-", "change-");
        String directory =
                repository.boundaries().stream()
                        .filter(boundary ->
                                fleets.stream()
                                        .allMatch(each ->
                                                repository
                                                        .fleet(each)
                                                        .filter(boundary::contains)
                                                        .isPresent()))
                        .map(each -> each.directory() + "/")
                        .max(Comparator.comparingInt(String::length))
                        .orElse("");
        return new ChangeDraft(directory + "changes/" + name + ".yaml", fleets, spec.yaml(name));
    }

    /** Quotes a name such as {@code 1001} or {@code null}. */
    private static String scalar(String name) {
        return new String(CanonicalYaml.write(Value.of(name)), StandardCharsets.UTF_8).strip();
    }
}
