package dev.myriarch.myrctl.edit.save;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ChangeDescriptionTest {
    @Test
    void aFindingStaysOneLineOfTextInMarkdown() {
        var texts = describe("web", List.of("Parse JSON"));
        for (String name :
                List.of(
                        "@all",
                        "[a](b)",
                        "<b>",
                        "_a_",
                        "~a~",
                        "www.a.org",
                        ":x:",
                        "&lt;",
                        "GH-1",
                        "`\n# a")) {
            List<String> findings = List.of("in " + name, "at otlp_grpc: body.ip");
            String list = "- `in %s`\n- at otlp_grpc: body.ip".formatted(name.replace("`\n", "' "));

            assertThat(texts.pullRequest(List.of(), List.of(), List.of(), findings, List.of()))
                    .endsWith("## Findings\n\n" + list);
            assertThat(texts.message(List.of(), findings))
                    .isEqualTo("web: parse JSON\n\nFindings:\n\n" + list);
        }
    }

    @Test
    void aMessageCountsTheFindingsThatDoNotFit() {
        assertThat(
                        describe("web", List.of("Parse JSON"))
                                .message(List.of(), Collections.nCopies(30, "a".repeat(1000))))
                .hasSizeLessThan(5_000)
                .contains("and 26 more");
    }

    @Test
    void theSubjectCoversEveryChangedFleet() {
        var texts =
                describe(
                        "staging",
                        List.of("Parse JSON", "Drop debug logs", "Mask a field (user.email)"));

        assertThat(texts.message(List.of("production", "staging"), List.of()))
                .startsWith("production, staging: parse JSON and 2 more\n\n- Parse JSON\n- Drop");
        assertThat(texts.message(List.of("a", "b", "staging"), List.of()))
                .isEqualTo("3 fleets: parse JSON, drop debug logs, mask a field (user.email)");
    }

    private static ChangeDescription describe(String fleet, List<String> titles) {
        return new ChangeDescription(fleet, titles, titles, List.of(), List.of());
    }
}
