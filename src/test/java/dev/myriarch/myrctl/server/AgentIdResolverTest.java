package dev.myriarch.myrctl.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.gen.view.AgentSummaryView;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AgentIdResolverTest {
    private static List<String> candidates(String... kinds) {
        List<AgentSummaryView> agents =
                Stream.of(kinds).map(kind -> agent(kind, "online")).toList();
        return AgentIdResolver.withoutUpdaters(agents).stream()
                .map(AgentSummaryView::kind)
                .toList();
    }

    @Test
    void aHostNameMeansTheCollectorAndNotItsUpdater() {
        assertThat(candidates("updater", "collector")).containsExactly("collector");
        assertThat(candidates("updater")).containsExactly("updater");
    }

    @Test
    void twoCollectorsOfAHostStayAmbiguous() {
        assertThat(candidates("read_only_collector", "updater", "collector"))
                .containsExactly("read_only_collector", "collector");
    }

    @Test
    void anOfflineReadOnlyCollectorCountsOnlyWhileNoOtherIsOnline() {
        AgentSummaryView replaced = agent("read_only_collector", "offline");
        AgentSummaryView online = agent("collector", "online");
        AgentSummaryView offline = agent("collector", "offline");
        AgentSummaryView beside = agent("read_only_collector", "online");

        assertThat(AgentIdResolver.withoutReplaced(List.of(replaced, online)))
                .containsExactly(online);
        assertThat(AgentIdResolver.withoutReplaced(List.of(replaced, offline))).hasSize(2);
        assertThat(AgentIdResolver.withoutReplaced(List.of(offline, online))).hasSize(2);
        assertThat(AgentIdResolver.withoutReplaced(List.of(beside, online))).hasSize(2);
    }

    private static AgentSummaryView agent(String kind, String status) {
        return new AgentSummaryView(
                new Value.Mapping(Map.of("kind", Value.of(kind), "status", Value.of(status))));
    }

    @Test
    void aFullPageStaysAmbiguous() {
        String[] kinds = Collections.nCopies(10, "updater").toArray(String[]::new);
        kinds[0] = "collector";
        assertThat(candidates(kinds)).hasSize(10);
    }
}
