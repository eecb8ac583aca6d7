package dev.myriarch.delivery.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RolloutFlagTest {

    @ParameterizedTest
    @CsvSource({
        "CATCH_UP, catchUp",
        "WITHDRAWAL, withdrawsPromotion",
        "AFTER_OUTAGE, afterOutage",
        "REPLACES_NEWER, replacesNewer"
    })
    void keepsItsStoredKeyAndTheOtherAnnotations(RolloutFlag flag, String key) {
        Value.Mapping annotated = flag.annotate(new Value.Mapping(Map.of("other", Value.of(1))));

        assertThat(annotated.entries())
                .isEqualTo(Map.of("other", Value.of(1), key, Value.of(true)));
        assertThat(RolloutFlag.values())
                .filteredOn(each -> each.isIn(annotated))
                .containsExactly(flag);
    }
}
