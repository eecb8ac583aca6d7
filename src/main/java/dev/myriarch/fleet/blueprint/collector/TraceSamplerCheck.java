package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.platform.domain.IssueCode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the sampler of {@code sample-traces@1}, which drops all spans that were sampled before. It
 * reads the rendered settings, so it also finds pasted fragments under any name. Pure.
 */
final class TraceSamplerCheck {
    private TraceSamplerCheck() {}

    static List<Finding> check(MapNode tree) {
        Set<String> used =
                SignalCheck.map(SignalCheck.map(tree, "service"), "pipelines")
                        .entries()
                        .entrySet()
                        .stream()
                        .filter(each -> FieldCheck.type(each.getKey()).equals("traces"))
                        .map(each -> each.getValue().value().toValue().at("processors"))
                        .flatMap(each -> each.textsOrEmpty().stream())
                        .collect(Collectors.toSet());
        MapNode processors = SignalCheck.map(tree, "processors");
        return processors.entries().entrySet().stream()
                .filter(each -> used.contains(each.getKey()))
                .filter(each -> isFromCatalogue(each.getKey(), processors))
                .map(each ->
                        Finding.info(
                                        IssueCode.SAMPLER_DROPS_SAMPLED_SPANS,
                                        each.getValue().keyOrigin(),
                                        "%s drops every span whose trace state shows that an SDK or another collector has sampled it; run \"myrctl fix\", or replace it with the step sample-traces@2"
                                                .formatted(Quote.of(each.getKey())))
                                .advisory())
                .toList();
    }

    private static boolean isFromCatalogue(String id, MapNode processors) {
        return id.startsWith("probabilistic_sampler/")
                && SignalCheck.map(processors, id)
                        .entries()
                        .keySet()
                        .equals(Set.of("sampling_percentage"));
    }
}
