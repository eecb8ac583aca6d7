package dev.myriarch.fleet.gitops.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.WrongObjects;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.testing.GoldenFiles;
import dev.myriarch.testing.TestRepository;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The reference page of the objects, and the issue codes that it names for each field. */
final class ObjectReferenceTest {
    /** More links do not fit into a table cell, and are listed below the table. */
    private static final int MAX_CODES_IN_CELL = 5;

    /** Codes that every field can have; the page says so once. */
    private static final Set<String> COMMON =
            Set.of("unknown_field", "invalid_field", "missing_field", "invalid_name");

    /** About files, the repository, an object or a rendered configuration as a whole. */
    private static final Set<String> WITHOUT_FIELD =
            Set.of(
                    "yaml_syntax",
                    "ambiguous_value",
                    "unknown_time_zone",
                    "step_outdated",
                    "pasted_entry",
                    "step_field_prefix",
                    "unknown_api_version",
                    "unknown_kind",
                    "sync_failed",
                    "confirmation_needed",
                    "move_approval_needed",
                    "replica_outdated",
                    "boundary_violation",
                    "required_processor",
                    "inherited_component_dropped",
                    "weak_masking",
                    "exclude_matches_nothing",
                    "backspace_in_pattern",
                    "not_regular_file",
                    "file_ignored",
                    "inventory_near_miss",
                    "inventory_unmatched",
                    "file_too_large",
                    "too_many_files",
                    "repository_too_large",
                    "repository_too_complex",
                    "time_budget_exceeded",
                    "config_too_large",
                    "fleet_ambiguous",
                    "sample_unassigned",
                    "extension_not_started",
                    "plaintext_secret",
                    "position_not_stored",
                    "route_without_pipeline",
                    "supervisor_setting",
                    "collector_rejects",
                    "collector_not_checked",
                    "collector_checked_nothing",
                    "sampler_drops_sampled_spans",
                    "tail_sampling_on_replicas",
                    "delta_to_remote_write",
                    "exporter_drops_in_outage",
                    "sampler_drops_logs",
                    "retry_repeats_processor",
                    "endpoint_has_signal_path",
                    "distribution_not_declared",
                    "unchecked_settings");

    @Test
    void theReferencePageIsMadeFromTheDescription() {
        GoldenFiles.checkFile(Path.of("docs/reference/gitops-objects.md"), page());
    }

    @Test
    void everyCodeOfTheCatalogueBelongsToAField() {
        Set<String> named = new TreeSet<>(COMMON);
        named.addAll(WITHOUT_FIELD);
        for (ObjectKind kind : ObjectKind.values()) {
            ObjectReference.entries(kind)
                    .forEach(entry -> entry.codes().forEach(code -> named.add(code.text())));
        }
        assertThat(named).containsExactlyElementsOf(IssueCode.codes());
    }

    @Test
    void fieldsRaiseTheCodesThatTheDescriptionNamesAndNoOthers() {
        Set<String> described = new TreeSet<>();
        for (ObjectKind kind : ObjectKind.values()) {
            for (ObjectReference.Entry entry : ObjectReference.entries(kind)) {
                entry.codes()
                        .forEach(code ->
                                described.add(
                                        "%s %s %s"
                                                .formatted(
                                                        kind.text(), entry.path(), code.text())));
            }
        }
        Set<String> raised = new TreeSet<>();
        for (TestRepository repository : WrongObjects.all()) {
            for (Issue issue : repository.issues()) {
                // Not what the fleets of these incomplete blueprints render.
                if (!issue.isDerived()
                        && !COMMON.contains(issue.code())
                        && !WITHOUT_FIELD.contains(issue.code())) {
                    raised.add(raised(issue));
                }
            }
        }
        // A code stands at the field, or at one around it, whose parts all can have it.
        assertThat(raised)
                .allMatch(each -> described.stream().anyMatch(code -> covers(code, each)));
        assertThat(described)
                .allMatch(code -> raised.stream().anyMatch(each -> covers(code, each)));
    }

    /** Both are a kind, a path and a code. */
    private static boolean covers(String described, String raised) {
        String[] around = described.split(" ", 3);
        String[] inside = raised.split(" ", 3);
        return around[0].equals(inside[0])
                && around[2].equals(inside[2])
                && (inside[1].equals(around[1])
                        || inside[1].startsWith(around[1] + ".")
                        || inside[1].startsWith(around[1] + "["));
    }

    /** The nearest described field at or around an issue. */
    private static String raised(Issue issue) {
        ObjectKind kind =
                ObjectKind.of(issue.object().substring(0, issue.object().indexOf('/')))
                        .orElseThrow();
        List<String> paths =
                ObjectReference.entries(kind).stream().map(ObjectReference.Entry::path).toList();
        String path =
                issue.path().replace("steps.logs", "steps.*").replaceAll("\\[[0-9]+\\]", "[]");
        Optional<String> around = Optional.empty();
        for (String each : paths) {
            boolean holds =
                    path.equals(each) || path.startsWith(each + ".") || path.startsWith(each + "[");
            if (holds && around.filter(longer -> longer.length() > each.length()).isEmpty()) {
                around = Optional.of(each);
            }
        }
        return "%s %s %s".formatted(kind.text(), around.orElse("?" + issue), issue.code());
    }

    private static String page() {
        StringBuilder page =
                new StringBuilder(
                        """
                        # GitOps objects

                        Every kind of object in a GitOps repository with its fields. Unknown fields are errors. The same
                        description gives the JSON Schema (`myrctl schema`), and `myrctl explain Fleet.spec.update` prints
                        parts of it.

                        <!-- Made from ObjectTypes by ObjectReferenceTest with -Dgolden.update=true; edit there. -->

                        A null is the same as a missing field. Types:

                        | Type | Form |
                        | --- | --- |
                        | name | 1 to 63 of `a-z`, `0-9` and `-`, no `-` at either end |
                        | duration | as Go writes it: `30s`, `1h30m`, `500ms` |
                        | text | a string; quote it if YAML would read a number or a boolean |
                        | text as written | a string, a number or a boolean: `1001` is the text `1001` |
                        | map, free form | any keys and values; see [blueprints](../concepts/blueprints.md) |

                        Every field can have the issues [`unknown_field`](issue-codes.md#unknown_field),
                        [`missing_field`](issue-codes.md#missing_field),
                        [`invalid_field`](issue-codes.md#invalid_field) and, for names,
                        [`invalid_name`](issue-codes.md#invalid_name); the column Issues lists the others that a field
                        or its parts can have. A name that ends in `[]` stands for the elements of a list.

                        A file below `samples/agents` may also hold sample agents without `apiVersion`, `kind`,
                        `metadata` and `spec`: write `name` and the fields of the spec at the top level.
                        """);
        for (ObjectKind kind : ObjectKind.values()) {
            page.append("\n## %s\n\n".formatted(kind.text()));
            page.append(ObjectReference.purpose(kind));
            page.append(
                    " See [the example](gitops-examples.md#%s).\n\n"
                            .formatted(kind.text().toLowerCase(Locale.ROOT)));
            page.append("| Field | Type | Default | Meaning | Issues |\n");
            page.append("| --- | --- | --- | --- | --- |\n");
            ObjectReference.entries(kind).forEach(entry -> page.append(row(entry)));
            page.append(longCodeLists(kind));
        }
        return page.toString();
    }

    /** Fields with the same codes share a list. */
    private static String longCodeLists(ObjectKind kind) {
        Map<List<String>, List<String>> fields = new LinkedHashMap<>();
        for (ObjectReference.Entry entry : ObjectReference.entries(kind)) {
            if (entry.codes().size() > MAX_CODES_IN_CELL) {
                fields.computeIfAbsent(links(entry), _ -> new ArrayList<>())
                        .add("`" + entry.path() + "`");
            }
        }
        StringBuilder lists = new StringBuilder();
        fields.forEach((links, paths) -> {
            lists.append("\nIssues of %s:\n\n".formatted(String.join(" and ", paths)));
            links.forEach(link -> lists.append("- ").append(link).append('\n'));
        });
        return lists.toString();
    }

    private static List<String> links(ObjectReference.Entry entry) {
        return entry.codes().stream()
                .map(IssueCode::text)
                .map(code -> "[`%s`](issue-codes.md#%s)".formatted(code, code))
                .toList();
    }

    private static String row(ObjectReference.Entry entry) {
        List<String> meaning = new ArrayList<>();
        meaning.add(entry.description());
        if (!entry.alternatives().isEmpty()) {
            meaning.add(
                    entry.alternatives().stream()
                            .map(each -> "`" + each + "`")
                            .collect(Collectors.joining(", ", "Exactly one of ", ".")));
        }
        return "| `%s` | %s | %s | %s | %s |\n"
                .formatted(
                        entry.path(),
                        entry.type(),
                        entry.required()
                                ? "required"
                                : entry.fallback().map(each -> "`" + each + "`").orElse(""),
                        String.join(" ", meaning).replace("|", "\\|").replace("<", "&lt;"),
                        entry.codes().size() > MAX_CODES_IN_CELL
                                ? "listed below the table"
                                : String.join(", ", links(entry)));
    }

    @Test
    void everyFieldHasASentence() {
        for (ObjectKind kind : ObjectKind.values()) {
            assertThat(Arrays.asList(ObjectReference.purpose(kind)))
                    .allMatch(each -> each.endsWith("."));
            assertThat(ObjectReference.entries(kind))
                    .allSatisfy(entry ->
                            assertThat(entry.description())
                                    .as(entry.path())
                                    .matches("(?s)[A-Z].*\\."));
        }
    }
}
