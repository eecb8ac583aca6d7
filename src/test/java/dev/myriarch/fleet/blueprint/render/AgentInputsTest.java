package dev.myriarch.fleet.blueprint.render;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.testing.TestRepository;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is left out of a request must be nothing that a template can reach, however it asks. */
final class AgentInputsTest {
    private static final String ALWAYS = "[[ true ]]";

    private static Snapshot snapshot(String inConfig, String when, String inFragment) {
        String parent =
                """
                parameters:
                  - {name: key, type: string, default: host}
                  - {name: site, type: string, default: none, fromAttribute: site}
                config:
                  receivers: {nop: %s}
                  exporters: {nop: {}}
                  service: {pipelines: {logs: {receivers: [nop], exporters: [nop]}}}
                fragments:
                  - {name: f, when: '%s', config: {extensions: {pprof: %s}}}
                """
                        .formatted(inConfig, when, inFragment);
        return TestRepository.empty()
                .object("Blueprint", "parent", parent)
                .object("Blueprint", "b", "extends: parent")
                .object("Fleet", "f", "blueprint: b\nselector: {matchAttributes: {os.type: linux}}")
                .snapshot();
    }

    private static RenderRequest.AgentContext agent(String name) {
        return new RenderRequest.AgentContext(
                "id-" + name, Map.of("host", name, "site", "one"), Map.of(), Optional.empty());
    }

    private static String text(RenderResult result) {
        assertThat(result).isInstanceOf(RenderResult.Rendered.class);
        return new String(((RenderResult.Rendered) result).body(), StandardCharsets.UTF_8);
    }

    /** A preview sees the whole agent. */
    private static void assertEachGetsItsOwn(Snapshot snapshot) {
        Fleet fleet = snapshot.fleets().getFirst();
        List<RenderRequest.AgentContext> agents = List.of(agent("alpha"), agent("beta"));
        List<String> whole =
                agents.stream()
                        .map(each ->
                                snapshot.preview(
                                        "b", Optional.of(fleet), each, Map.of(), () -> false))
                        .map(preview -> text(preview.result()))
                        .toList();
        assertThat(whole).doesNotHaveDuplicates();
        assertThat(agents.stream().map(each -> text(snapshot.render(fleet, each))))
                .containsExactlyElementsOf(whole);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[[ .agent.id ]]",
                "[[ $.agent.id ]]",
                "[[ .agent.attributes.host ]]",
                "[[ .agent.attributes ]]",
                "[[ .agent ]]",
                "[[ (.agent).attributes.host ]]",
                "[[ attr \"host\" ]]",
                "[[ \"host\" | attr ]]",
                "[[ \"none\" | attrOr \"host\" ]]",
                "[[ attr .params.key ]]",
                "[[ .params.key | attr ]]",
                "[[ attr (print \"ho\" \"st\") ]]",
                "[[ index .agent.attributes \"host\" ]]",
                "[[ \"host\" | index .agent.attributes ]]",
                "[[ index .agent.attributes .params.key ]]",
                "[[ index .agent \"id\" ]]",
                "[[ index . \"agent\" \"id\" ]]",
                "[[ index $ \"agent\" \"attributes\" \"host\" ]]",
                "[[ $a := .agent ]][[ $a.id ]]",
                "[[ $all := . ]][[ $all.agent.attributes.host ]]",
                "[[ with .agent ]][[ .id ]][[ end ]]",
                "[[ with .params ]][[ $.agent.attributes.host ]][[ end ]]",
                "[[ with .params ]][[ attr \"host\" ]][[ end ]]",
                "[[ with false ]][[ else ]][[ .agent.attributes.host ]][[ end ]]",
                "[[ if false ]][[ else if true ]][[ .agent.attributes.host ]][[ end ]]",
                "[[ range .agent.attributes ]][[ . ]][[ end ]]",
                "[[ range .params ]][[ $.agent.id ]][[ end ]]",
                "[[ range .fleet.labels ]][[ else ]][[ .agent.attributes.host ]][[ end ]]"
            })
    void agentsGetTheirOwnConfigurationHoweverATemplateAsksForThem(String template) {
        assertEachGetsItsOwn(snapshot("{v: '%s'}".formatted(template), ALWAYS, "{}"));
    }

    @Test
    void aTemplateCountsWhereverItStands() {
        String host = "'[[ attr \"host\" ]]'";
        assertEachGetsItsOwn(snapshot("{%s: v}".formatted(host), ALWAYS, "{}"));
        assertEachGetsItsOwn(snapshot("{v: [{w: [%s]}]}".formatted(host), ALWAYS, "{}"));
        assertEachGetsItsOwn(snapshot("{}", ALWAYS, "{v: %s}".formatted(host)));
        assertEachGetsItsOwn(snapshot("{}", "[[ eq (attr \"host\") \"alpha\" ]]", "{}"));
    }

    private static Optional<RenderRequest> narrow(RenderRequest.AgentContext agent) {
        return new AgentInputs(Set.of("site", "rack"), false)
                .narrow(
                        new RenderRequest(
                                "b",
                                Origin.NONE,
                                RenderRequest.FleetContext.NONE,
                                agent,
                                Map.of()));
    }

    @Test
    void requestsAreEqualWhereAgentsDifferInNothingThatIsNamed() {
        assertThat(narrow(agent("alpha"))).isPresent().isEqualTo(narrow(agent("beta")));
    }

    @Test
    void aRequestWithALongValueIsNotRemembered() {
        Map<String, String> attributes = Map.of("site", "x".repeat(2000));
        assertThat(
                        narrow(
                                new RenderRequest.AgentContext(
                                        "", attributes, Map.of(), Optional.empty())))
                .isEmpty();
    }
}
