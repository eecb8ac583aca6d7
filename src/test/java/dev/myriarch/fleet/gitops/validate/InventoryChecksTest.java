package dev.myriarch.fleet.gitops.validate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.gitops.model.InventoryCoverageCheck;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.testing.TestRepository;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class InventoryChecksTest {
    private static final TestRepository BASE =
            TestRepository.empty()
                    .object(
                            "Blueprint",
                            "linux",
                            "parameters: [{name: percent, type: int, max: 90}, {name: size, type: int}]\nconfig:\n"
                                    + TestRepository.MINIMAL_CONFIG.indent(2))
                    .object(
                            "Blueprint",
                            "windows",
                            "parameters: [{name: size, type: string}, {name: flush, type: duration}]\nconfig:\n"
                                    + TestRepository.MINIMAL_CONFIG.indent(2))
                    .object(
                            "Fleet",
                            "linux",
                            "selector: {matchAttributes: {os.type: linux}}\nblueprint: linux")
                    .object(
                            "Fleet",
                            "windows",
                            "selector: {matchAttributes: {os.type: windows}}\nblueprint: windows")
                    .object(
                            "SampleAgent",
                            "a",
                            "attributes: {os.type: linux, host.name: WEB-1, site.type: edge, host.ip: 10.0.0.1}")
                    .object(
                            "SampleAgent",
                            "b",
                            "attributes: {os.type: linux, host.name: db-1.example.com}");

    private static TestRepository with(String... entries) {
        return BASE.object("Inventory", "i", "entries:\n- " + String.join("\n- ", entries));
    }

    private static List<String> warnings(String... entries) {
        TestRepository repository = with(entries);
        assertThat(repository.validate().snapshot()).as("stays valid").isPresent();
        return repository.issues().stream().map(Issue::message).toList();
    }

    private static void warns(String entry, String message) {
        assertThat(warnings(entry)).singleElement().asString().contains(message);
    }

    @Test
    void checksTheParametersOfEntriesThatNoSampleMatches() {
        warns("{match: {host.name: x}, parameters: {percent: 25%}}", "must be of type int");
        warns("{match: {host.name: x}, parameters: {percent: 250}}", "must be at most 90");
        warns("{match: {host.name: x}, parameters: {precent: 25}}", "did you mean percent?");
        warns(
                "{match: {os.type: windows}, parameters: {percent: 25}}",
                "no fleet that this entry can match");
        warns("{match: {os.type: windows}, parameters: {size: 25}}", "must be of type string");
        warns("{match: {os.type: darwin}, parameters: {percent: 250}}", "must be at most 90");
    }

    @Test
    void asksForTheUnitOfADurationThatIsANumber() {
        warns(
                "{match: {os.type: windows}, parameters: {flush: 2}}",
                "must be of type duration, not int; write it with a unit, such as 30s");
    }

    @Test
    void acceptsAValueThatOneReachableFleetAccepts() {
        assertThat(
                        warnings(
                                "{match: {host.name: x}, parameters: {size: large, percent: 5}}",
                                "{match: {host.name: y}, parameters: {size: 1}}"))
                .isEmpty();
    }

    @Test
    void reportsAValueOnceWhenASampleMatchesToo() {
        warns("{match: {host.name: WEB-1}, parameters: {precent: 25}}", "sample agent a");
    }

    @Test
    void limitsTheNumberOfWarnings() {
        String[] entries =
                IntStream.range(0, 300)
                        .mapToObj(
                                "{match: {host.name: h%d}, parameters: {percent: 250}}"::formatted)
                        .toArray(String[]::new);
        assertThat(warnings(entries)).hasSize(101).last().asString().contains("only the first 100");
    }

    @Test
    void warningsDoNotDisplaceAnError() {
        Issues issues = new Issues();
        IntStream.range(0, 6_000)
                .forEach(each -> issues.warning(IssueCode.INVALID_FIELD, Origin.NONE, "w" + each));
        issues.error(IssueCode.INVALID_FIELD, Origin.NONE, "e");
        assertThat(issues.hasErrors()).isTrue();
    }

    @Test
    void namesNearMisses() {
        warns("match: {host.name: web-1}", "\"WEB-1\": the letter case differs");
        warns("match: {host.name: web-1.example.com}", "\"WEB-1\": one is the short name");
        warns("match: {host.name: db-1}", "\"db-1.example.com\": one is the short name");
        warns("match: {host.name: 'WEB-1 '}", "spaces");
        assertThat(warnings("match: {host.name: “WEB-1”}"))
                .anyMatch(each -> each.contains("reports \"WEB-1\""));
        warns("match: {hostname: WEB-1}", "reports \"host.name\"");
        String selector = "selector: {matchExpressions: [{key: %s, operator: %s, values: [%s]}]}";
        warns(selector.formatted("site.type", "In", "'edg*'"), "operator Glob");
        warns(selector.formatted("site.type", "In", "'edge, core'"), "need a list");
        warns(selector.formatted("host.name", "In", "WEB-1, DB-1.example.com"), "letter case");
        warns(selector.formatted("host.name", "Glob", "'web-*'"), "letter case");
    }

    @Test
    void otherHostsAreNoNearMisses() {
        assertThat(
                        warnings(
                                "match: {host.name: WEB-2}",
                                "match: {host.name: db-1.example.org}",
                                "match: {host.ip: '10'}",
                                "match: {site.type: edge.eu}",
                                "selector: {matchExpressions: [{key: site.type, operator: In, values: [edge, Edge]}]}"))
                .isEmpty();
    }

    @Test
    void countsTheUnmatchedEntriesThatAreNotListed() {
        InventoryCoverageCheck check =
                new InventoryCoverageCheck(
                        with(
                                        "match: {host.name: a}",
                                        "match: {host.name: b}",
                                        "match: {host.name: c}",
                                        "match: {host.name: d}")
                                .snapshot(),
                        "an agent");
        assertThat(check.result().unmatched().count()).as("without agents").isZero();
        check.add(Map.of("host.name", "b"));
        assertThat(check.result().unmatched().warnings(2))
                .extracting(issue -> issue.line() + " " + issue.message())
                .containsExactly(
                        "7 no agent matches this entry: host.name is a",
                        "9 no agent matches this entry: host.name is c (and 1 more like it)");
    }

    @Test
    void inventoriesHaveALimitOfTheirOwn() {
        String labels =
                IntStream.range(0, 500)
                        .mapToObj("k%d: v"::formatted)
                        .collect(Collectors.joining(", ", "{", "}"));
        String spec =
                "entries:\n- &e {match: {host.name: x}, labels: %s}\n%s"
                        .formatted(labels, "- *e\n".repeat(299));
        assertThat(BASE.object("Inventory", "a", spec).object("Inventory", "b", spec).issues())
                .as("600,000 keys and values")
                .isEmpty();
    }

    @Test
    void anEarlierRevisionSharesTheUnchangedInventories() {
        TestRepository shared = with("match: {host.name: x}");
        Snapshot now =
                shared.object("Inventory", "j", "entries: [match: {host.name: y}]").snapshot();
        Snapshot earlier =
                shared.object("Inventory", "j", "entries: [match: {host.name: z}]")
                        .snapshot()
                        .sharingInventoriesWith(now);
        assertThat(earlier.inventories().getFirst()).isSameAs(now.inventories().getFirst());
        assertThat(earlier.inventories().getLast()).isNotEqualTo(now.inventories().getLast());
    }
}
