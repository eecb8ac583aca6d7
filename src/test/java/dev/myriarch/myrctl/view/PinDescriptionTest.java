package dev.myriarch.myrctl.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.gen.view.AgentDetailView;
import dev.myriarch.platform.gen.view.FleetDetailView;
import dev.myriarch.platform.gen.view.FleetPromotionView;
import java.util.List;
import org.junit.jupiter.api.Test;

class PinDescriptionTest {
    @Test
    void aFleetNamesTheSettingsThatKeepItsPin() {
        String fleet =
                """
                {"status": {"pin": {"heldRevision": "8409c57", "remaining": ["a::b", "a::c"]}}}\
                """;
        assertThat(
                        FleetDescription.of(
                                new FleetDetailView(Json.read(fleet)),
                                new FleetPromotionView(Json.read("{}"))))
                .containsPattern("Held back: +a later commit still has the undone a::b, ?a::c");
        assertThat(
                        FleetDescription.of(
                                new FleetDetailView(Json.read("{}")),
                                new FleetPromotionView(Json.read("{}"))))
                .doesNotContain("Held back");
    }

    @Test
    void anAgentSaysWhyItDoesNotGetTheActiveRevision() {
        assertThat(agent("pinned")).containsPattern("Revision: +the reason");
        assertThat(agent("active")).doesNotContain("Revision:");
    }

    private static String agent(String source) {
        String detail =
                """
                {"revisionChoice": {"source": "%s", "message": "the reason"}}\
                """
                        .formatted(source);
        return AgentDescription.of(new AgentDetailView(Json.read(detail)), List.of());
    }
}
