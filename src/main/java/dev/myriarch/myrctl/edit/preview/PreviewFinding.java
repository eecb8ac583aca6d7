package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.myrctl.edit.draft.PageObject;
import java.util.Optional;

/**
 * A warning of the preview.
 *
 * @param mask the step that resolves it
 */
public record PreviewFinding(String text, Optional<Mask> mask) {
    /**
     * The entry {@code mask} in one pipeline.
     *
     * @param title of the button
     */
    public record Mask(String title, String pipeline, String find) {}

    static PreviewFinding of(String text) {
        return new PreviewFinding(text, Optional.empty());
    }

    PageObject view() {
        PageObject view = new PageObject().with("text", text);
        mask.ifPresent(each ->
                view.with(
                        "mask",
                        new PageObject()
                                .with("title", each.title())
                                .with("pipeline", each.pipeline())
                                .with("find", each.find())
                                .toValue()));
        return view;
    }
}
