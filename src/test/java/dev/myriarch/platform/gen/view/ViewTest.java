package dev.myriarch.platform.gen.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.gen.Operation;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ViewTest {
    private static RolloutView rollout(String json) {
        return RolloutView.GET_ROLLOUT.view().apply(Json.read(json));
    }

    @Test
    void readsEveryKindOfField() {
        RolloutView rollout =
                rollout(
                        """
                        {"status": "paused", "currentWave": 0, "expedited": true, "finishedAt": "",
                         "waves": [{"percent": 5}, {"percent": 100}],
                         "volume": {"beforeBytesPerDay": 2.5, "afterBytesPerDay": 2},
                         "analysis": {"unproven": ["a", "b"]}, "policy": {"any": 1}}
                        """);

        assertThat(RolloutView.GET_ROLLOUT.operation()).isEqualTo(Operation.GET_ROLLOUT);
        assertThat(rollout.status()).isEqualTo("paused");
        assertThat(rollout.currentWaveText()).isEqualTo("0");
        assertThat(rollout.expedited()).isTrue();
        assertThat(rollout.finishedAtIsPresent()).isTrue();
        assertThat(rollout.waves()).extracting(RolloutWaveView::percent).containsExactly(5L, 100L);
        assertThat(rollout.volume().beforeBytesPerDay()).isEqualTo(2.5);
        assertThat(rollout.volume().afterBytesPerDay()).isEqualTo(2.0);
        assertThat(rollout.analysis().isPresent()).isTrue();
        assertThat(rollout.analysis().unproven()).containsExactly("a", "b");
        assertThat(rollout.policy().at("any")).isEqualTo(Value.of(1));
        assertThat(new AgentView(Json.read("{\"labels\": {\"site\": \"a\"}}")).labels())
                .isEqualTo(Map.of("site", "a"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "[]",
                "null",
                """
                {"status": null, "currentWave": null, "expedited": null, "finishedAt": null, "waves": null, "analysis": null}\
                """
            })
    void missingAndNullFieldsAreEmpty(String json) {
        RolloutView rollout = rollout(json);

        assertThat(rollout.status()).isEmpty();
        assertThat(rollout.currentWave()).isZero();
        assertThat(rollout.currentWaveText()).isEmpty();
        assertThat(rollout.expedited()).isFalse();
        assertThat(rollout.finishedAtIsPresent()).isFalse();
        assertThat(rollout.waves()).isEmpty();
        assertThat(rollout.analysis().isPresent()).isFalse();
        assertThat(rollout.analysis().findings()).isEmpty();
    }

    @Test
    void unknownFieldsAndEnumValuesPassThrough() {
        String json = "{\"status\":\"hibernating\",\"counts\":{\"total\":3,\"asleep\":2}}";

        assertThat(rollout(json).status()).isEqualTo("hibernating");
        assertThat(rollout(json).counts().total()).isEqualTo(3);
        assertThat(Json.write(rollout(json).raw())).isEqualTo(json);
    }

    @Test
    void aFieldOfAnotherTypeIsShownAsTextAndOtherwiseEmpty() {
        RolloutView rollout =
                rollout(
                        """
                        {"status": ["a", 1], "id": {"a": 1}, "currentWave": 99999999999999999999, "expedited": "yes",
                         "waves": [7], "commits": {}, "counts": "many", "volume": {"beforeBytesPerDay": "1"}}
                        """);

        assertThat(rollout.status()).isEqualTo("a, 1");
        assertThat(rollout.id()).isEqualTo("{\"a\":1}");
        assertThat(rollout.currentWave()).isZero();
        assertThat(rollout.expedited()).isFalse();
        assertThat(rollout.waves()).extracting(RolloutWaveView::name).containsExactly("");
        assertThat(rollout.commits()).isEmpty();
        assertThat(rollout.counts().total()).isZero();
        assertThat(rollout.volume().beforeBytesPerDay()).isZero();
    }
}
