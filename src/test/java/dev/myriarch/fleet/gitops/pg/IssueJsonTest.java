package dev.myriarch.fleet.gitops.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.Issue;
import java.util.List;
import org.junit.jupiter.api.Test;

class IssueJsonTest {
    private static Issue issue(String text, Issue.Context context, boolean isAcceptedValue) {
        return new Issue(
                "component_field_type",
                Issue.Severity.WARNING,
                text,
                "a.yaml",
                1,
                1,
                "Blueprint/a",
                "",
                context,
                isAcceptedValue);
    }

    private static Issue stored(Issue issue) {
        return IssueJson.read(IssueJson.write(List.of(issue))).getFirst();
    }

    @Test
    void keepsContextAndAcceptedValueWhateverTheWording() {
        Issue issue =
                issue(
                        "reworded",
                        new Issue.Context(Issue.Context.Kind.DERIVED, ", in fleet b"),
                        true);

        assertThat(stored(issue)).isEqualTo(issue);
        assertThat(stored(issue).withoutSample().message()).isEqualTo("reworded");
        assertThat(IssueJson.write(List.of(issue)))
                .as("the whole message")
                .contains("reworded, in fleet b");
    }
}
