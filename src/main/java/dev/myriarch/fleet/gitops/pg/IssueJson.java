package dev.myriarch.fleet.gitops.pg;

import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Issues in the column {@code gitops_status.issues}. */
final class IssueJson {
    /** More than anybody reads; the rest is counted in the sync. */
    private static final int LIMIT = 1_000;

    private IssueJson() {}

    static String write(List<Issue> issues) {
        return StorableJson.write(
                new Value.Sequence(
                        issues.stream().limit(LIMIT).<Value>map(IssueJson::value).toList()));
    }

    private static Value value(Issue issue) {
        Map<String, Value> fields = new LinkedHashMap<>(issue.toValue().entries());
        if (issue.context().kind() != Issue.Context.Kind.NONE) {
            fields.put("text", Value.of(issue.text()));
            fields.put("context", Value.of(issue.context().text()));
            fields.put("derived", Value.of(issue.isDerived()));
        }
        if (issue.isAcceptedValue()) {
            fields.put("acceptedValue", Value.of(true));
        }
        return new Value.Mapping(fields);
    }

    /** Reads {@code {"issues": […]}}. */
    static List<Issue> read(String json) {
        return JsonObject.readStored("{\"issues\":" + json + "}", "GitOps issues")
                .objects("issues")
                .stream()
                .map(IssueJson::issue)
                .toList();
    }

    private static Issue issue(JsonObject fields) {
        return new Issue(
                fields.text("code"),
                Issue.Severity.of(fields.text("severity")).orElse(Issue.Severity.WARNING),
                fields.optionalText("text").orElseGet(() -> fields.text("message")),
                fields.text("file"),
                (int) fields.integer("line", 0, Integer.MAX_VALUE),
                (int) fields.integer("column", 0, Integer.MAX_VALUE),
                fields.text("object"),
                fields.text("path"),
                context(fields),
                fields.optionalFlag("acceptedValue").orElse(false));
    }

    private static Issue.Context context(JsonObject fields) {
        Optional<String> text = fields.optionalText("context");
        if (text.isEmpty()) {
            return Issue.Context.NONE;
        }
        return new Issue.Context(
                fields.flag("derived") ? Issue.Context.Kind.DERIVED : Issue.Context.Kind.SAMPLE,
                text.get());
    }
}
