package dev.myriarch.myrctl.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The table of tools against the contract of the server. */
class ToolTest {
    /** Approving, resuming, retrying and overriding a freeze are for people. */
    @Test
    void anAssistantCanOnlyHoldChangesBack() {
        assertThat(Arrays.stream(Tool.values()).filter(Tool::isAction).map(Tool::operation))
                .containsExactly(Operation.PAUSE_ROLLOUT, Operation.ABORT_ROLLOUT);
    }

    @Test
    void aReasonKeepsItsActionsBesideTheNextStep() {
        Value history = Json.read("{\"reason\": {\"code\": \"a\", \"next\": {}, \"actions\": []}}");

        assertThat(Tool.FLEET_HISTORY.arranged(history)).isEqualTo(history);
    }

    @Test
    void theVerdictSurvivesWhenALargeRolloutIsShortened() {
        Map<String, Value> rollout = new LinkedHashMap<>();
        IntStream.range(0, 40)
                .forEach(index -> rollout.put("field" + index, Value.of("x".repeat(5_000))));
        rollout.put(
                "analysis",
                Json.read(
                        "{\"findings\": [{\"id\": \"crash_loop\", \"series\": [1, 2, 3, 4, 5, 6, 7]}]}"));

        assertThat(DataText.marked(Tool.ROLLOUT.arranged(new Value.Mapping(rollout))))
                .contains("more are left out", "{\"id\":\"crash_loop\",\"series\":[3,4,5,6,7]}");
    }

    @ParameterizedTest
    @EnumSource(Tool.class)
    void thePageForPeopleHasIt(Tool tool) throws IOException {
        assertThat(Files.readString(Path.of("docs/operate/assistants.md")))
                .contains("`" + tool.text() + "`");
    }

    @ParameterizedTest
    @EnumSource(Tool.class)
    void argumentsAreThoseOfTheOperation(Tool tool) {
        List<Argument> sent =
                tool.arguments().stream()
                        .filter(each -> each.place() == Argument.Place.BODY)
                        .toList();

        if (tool.isAction()) {
            assertThat(sent)
                    .allMatch(Argument::isRequired)
                    .extracting(Argument::name)
                    .containsExactly("expectedStatus", "reason");
        } else {
            assertThat(sent).hasSize(tool == Tool.PLAN ? 1 : 0);
        }
    }
}
