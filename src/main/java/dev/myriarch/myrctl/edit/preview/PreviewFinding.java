package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.delivery.edit.draft.PageObject;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.edit.search.MaskOffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A warning of the preview.
 *
 * @param excerpt of a record, which only the page shows; may be empty
 * @param mask the step that resolves it
 */
public record PreviewFinding(String text, String excerpt, Optional<Mask> mask) {
    /**
     * The entry {@code mask} in one pipeline.
     *
     * @param title of the button
     */
    public record Mask(String title, String pipeline, List<MaskOffer> offers) {
        PageObject view() {
            // Without an empty find, the step would search for its default kind too.
            Map<String, List<String>> lists = new TreeMap<>();
            lists.put(MaskOffer.FIND, new ArrayList<>());
            offers.forEach(each ->
                    lists.computeIfAbsent(each.parameter(), _ -> new ArrayList<>())
                            .add(each.element()));
            Map<String, String> values = new TreeMap<>();
            lists.forEach(
                    (name, list) -> values.put(name, ParameterValues.text(Value.ofTexts(list))));
            return new PageObject()
                    .with("title", title)
                    .with("pipeline", pipeline)
                    .with("values", Value.ofTexts(values));
        }
    }

    static PreviewFinding of(String text) {
        return new PreviewFinding(text, "", Optional.empty());
    }

    /** For each pipeline with several offers, the mask that has them all. */
    static Stream<Mask> combined(List<PreviewFinding> findings) {
        Map<String, List<MaskOffer>> offers = new LinkedHashMap<>();
        findings.stream()
                .flatMap(each -> each.mask().stream())
                .forEach(each ->
                        offers.computeIfAbsent(each.pipeline(), _ -> new ArrayList<>())
                                .addAll(each.offers()));
        offers.replaceAll((_, own) -> own.stream().distinct().toList());
        return offers.entrySet().stream()
                .filter(each -> each.getValue().size() > 1)
                .map(each ->
                        new Mask(
                                "Mask all %d in %s"
                                        .formatted(each.getValue().size(), each.getKey()),
                                each.getKey(),
                                each.getValue()));
    }

    PageObject view() {
        PageObject view = new PageObject().with("text", text).with("excerpt", excerpt);
        mask.ifPresent(each -> view.with("mask", each.view().toValue()));
        return view;
    }
}
