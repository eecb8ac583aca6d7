package dev.myriarch.delivery.rollout.api;

import dev.myriarch.fleet.masking.MaskingChange;
import dev.myriarch.platform.gen.MaskingChangeDto;
import java.util.List;

/** Changes of masking as the API shows them. Pure. */
public final class MaskingBodies {
    private MaskingBodies() {}

    public static List<MaskingChangeDto> changes(List<MaskingChange> changes) {
        return changes.stream()
                .map(each ->
                        new MaskingChangeDto(
                                each.kind().text(),
                                each.signal().text(),
                                each.processor().id(),
                                each.text()))
                .toList();
    }
}
