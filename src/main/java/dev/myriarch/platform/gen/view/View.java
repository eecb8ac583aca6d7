package dev.myriarch.platform.gen.view;

import dev.myriarch.lib.base.Value;
import java.util.List;

/**
 * An object of a response, with one accessor per property. A field that a server of another version
 * omits reads as empty, 0 or false. An optional property also has {@code nameIsPresent()}. A number
 * or boolean also has {@code nameText()}, which is empty instead of a made-up 0. Immutable.
 */
public interface View {
    /** As the server sent it, with the fields that this version does not know. */
    Value raw();

    default boolean isPresent() {
        return ViewValues.isPresent(raw());
    }

    /** For output that passes the views' fields through. */
    static Value.Sequence sequence(List<? extends View> views) {
        return new Value.Sequence(views.stream().map(View::raw).toList());
    }
}
