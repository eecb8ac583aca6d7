package dev.myriarch.myrctl.edit.preview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.edit.draft.DraftFixture;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PatternMatchesTest {
    @Test
    void followsTheCollectorsSyntax() {
        var lines = new PatternMatches(List.of("é 12 ok", "12 ok\n"));
        Value result = lines.match("(?P<n>[[:digit:]]+)(?<unit>ms)? ok$");
        assertThat(result.at("examples"))
                .isEqualTo(
                        DraftFixture.yaml(
                                "[{before: 'é ', match: 12 ok, after: '', groups: [{name: 'n', value: '12'}, {name: unit, value: ''}]}]"));
        assertThat(result.at("unmatched").textsOrEmpty()).containsExactly("12 ok\n");
        assertThat(Json.write(lines.match("a(?=b)").at("problem"))).contains("lookahead");
    }

    @Test
    void aTextThatIsTooLongCountsAsNotTested() {
        Value result = new PatternMatches(List.of("a".repeat(100_000), "a")).match("a{1,500}");
        assertThat(List.of(result.at("total"), result.at("tested"), result.at("matched")))
                .containsExactly(Value.of(2), Value.of(1), Value.of(1));
    }
}
