package dev.myriarch.myrctl.adopt;

import dev.myriarch.fleet.blueprint.render.RenderRequest;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that a host would get the configuration that it has today. It selects the fleet and
 * renders as the server does, puts the secrets back, and compares the result with the original.
 * Messages have paths and no values. Pure.
 */
public final class EquivalenceProof {
    private static final int MAX_DIFFERENCES = 5;

    /** An attribute gets the type of such a value; other settings have a type of their own. */
    private static final List<String> UNTYPED_SETTINGS = List.of("::value", "::default_value");

    private EquivalenceProof() {}

    /** Where the result differs from the original; empty when it is the same. */
    public static Optional<String> problem(Snapshot snapshot, Adoption.Member member) {
        RenderRequest.AgentContext agent =
                snapshot.hypothetical(member.attributes(), member.labels(), Optional.empty());
        return switch (FleetMatcher.match(snapshot.fleets(), agent.attributes())) {
            case FleetMatcher.Match.Unassigned _ -> Optional.of("no fleet matches its agent");
            case FleetMatcher.Match.Ambiguous ambiguous -> Optional.of(ambiguous.message());
            case FleetMatcher.Match.Member(Fleet fleet) when !fleet.name().equals(member.fleet()) ->
                    Optional.of(
                            "its agent would join fleet %s instead of %s"
                                    .formatted(fleet.name(), member.fleet()));
            case FleetMatcher.Match.Member(Fleet fleet) ->
                    compare(snapshot.render(fleet.withoutSelfTelemetry(), agent), member.source())
                            .map(problem -> "fleet " + fleet.name() + " " + problem);
        };
    }

    private static Optional<String> compare(RenderResult result, Source source) {
        return switch (result) {
            case RenderResult.Failed failed -> Optional.of("does not render: " + failed.summary());
            case RenderResult.Rendered rendered -> {
                Value body =
                        YamlReader.read(rendered.body(), YamlLimits.defaults())
                                .getFirst()
                                .toValue();
                List<String> differences = new ArrayList<>();
                collect(
                        "",
                        source.original(),
                        Texts.map(body, text -> resolve(text, source.secrets())),
                        differences);
                yield differences.isEmpty() ? Optional.empty() : Optional.of(summary(differences));
            }
        };
    }

    private static Value resolve(String text, List<ExtractedSecret> secrets) {
        String resolved = text;
        for (ExtractedSecret secret : secrets) {
            if (text.equals(secret.reference())) {
                return secret.value();
            }
            resolved = resolved.replace(secret.reference(), secret.text());
        }
        return Value.of(resolved);
    }

    private static void collect(String path, Value original, Value rendered, List<String> found) {
        if (original instanceof Value.Mapping(var before)
                && rendered instanceof Value.Mapping(var after)) {
            Set<String> keys = new LinkedHashSet<>(before.keySet());
            keys.addAll(after.keySet());
            for (String key : keys) {
                String below = path.isEmpty() ? key : path + "::" + key;
                if (!after.containsKey(key)) {
                    found.add(below + " is missing");
                } else if (!before.containsKey(key)) {
                    found.add(below + " is added");
                } else {
                    collect(below, original.at(key), rendered.at(key), found);
                }
            }
        } else if (original instanceof Value.Sequence(var before)
                && rendered instanceof Value.Sequence(var after)
                && before.size() == after.size()) {
            for (int at = 0; at < before.size(); at++) {
                collect(path + "[" + at + "]", before.get(at), after.get(at), found);
            }
        } else if (isSameNumber(original, rendered)) {
            if (UNTYPED_SETTINGS.stream().anyMatch(path::endsWith)) {
                found.add(
                        path
                                + " would be an integer (write a decimal as \"${yaml:1.0}\" in the original)");
            }
        } else if (!original.equals(rendered)) {
            found.add(path + " has another value");
        }
    }

    /** Canonical YAML writes 1.0 as 1. */
    private static boolean isSameNumber(Value original, Value rendered) {
        return original instanceof Value.Decimal(double number)
                && rendered instanceof Value.Int(var integer)
                && integer.doubleValue() == number;
    }

    private static String summary(List<String> differences) {
        int more = differences.size() - MAX_DIFFERENCES;
        return "renders a different configuration: "
                + String.join(", ", differences.stream().limit(MAX_DIFFERENCES).toList())
                + (more > 0 ? " and %d more".formatted(more) : "");
    }
}
