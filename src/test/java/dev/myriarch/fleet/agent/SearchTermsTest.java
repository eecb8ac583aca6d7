package dev.myriarch.fleet.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.agent.AgentQuery.Filter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SearchTermsTest {
    @Test
    void wordsNamesAndAttributesAreToldApart() {
        SearchTerms terms =
                SearchTerms.parse(
                        "berlin  Fleet=edge status:Offline -status:unhealthy -test site.name=\"New"
                                + " York\" -env=dev localhost:4317 \"two words\"");

        assertThat(terms.wanted())
                .isEqualTo(
                        new Filter(
                                List.of("berlin", "localhost:4317", "two words"),
                                Map.of("fleet", List.of("edge"), "status", List.of("offline")),
                                Map.of("site.name", List.of("New York"))));
        assertThat(terms.unwanted())
                .isEqualTo(
                        new Filter(
                                List.of("test"),
                                Map.of("state", List.of("unhealthy")),
                                Map.of("env", List.of("dev"))));
    }

    @Test
    void valuesOfOneNameAreAlternatives() {
        assertThat(SearchTerms.parse("version:1 version=2").wanted().of("version"))
                .containsExactly("1", "2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  ", "-", "\"", "=", "fleet=", "-=", "\"\"", "a=\"", "::", "=x="})
    void nothingThatIsTypedIsAnError(String text) {
        SearchTerms terms = SearchTerms.parse(text);
        assertThat(terms.wanted().values()).isEmpty();
    }
}
