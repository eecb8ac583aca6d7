package dev.myriarch.myrctl.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AgentIdResolverTest {
    private static List<String> candidates(String... kinds) {
        List<Value> agents =
                Stream.of(kinds)
                        .<Value>map(kind -> new Value.Mapping(Map.of("kind", Value.of(kind))))
                        .toList();
        return AgentIdResolver.withoutUpdaters(agents).stream()
                .map(agent -> ResponseFields.text(agent, "kind"))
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
        Value replaced = agent("read_only_collector", "offline");
        Value online = agent("collector", "online");
        Value offline = agent("collector", "offline");
        Value beside = agent("read_only_collector", "online");

        assertThat(AgentIdResolver.withoutReplaced(List.of(replaced, online)))
                .containsExactly(online);
        assertThat(AgentIdResolver.withoutReplaced(List.of(replaced, offline))).hasSize(2);
        assertThat(AgentIdResolver.withoutReplaced(List.of(offline, online))).hasSize(2);
        assertThat(AgentIdResolver.withoutReplaced(List.of(beside, online))).hasSize(2);
    }

    private static Value agent(String kind, String status) {
        return new Value.Mapping(Map.of("kind", Value.of(kind), "status", Value.of(status)));
    }

    @Test
    void aFullPageStaysAmbiguous() {
        String[] kinds = Collections.nCopies(10, "updater").toArray(String[]::new);
        kinds[0] = "collector";
        assertThat(candidates(kinds)).hasSize(10);
    }
}
