package dev.myriarch.platform.auth.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LocalPathTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"/", "/agents?q=a%20b&sort=-name", "/x/agents#tab", "/a//b", "/%2F/evil"})
    void aPathOnThisServerStays(String path) {
        assertThat(LocalPath.of(path)).isEqualTo(path);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "agents",
                "//evil.example",
                "///evil.example",
                "/\\evil.example",
                "\\\\evil.example",
                "/\t/evil.example",
                "/\n/evil.example",
                "/a\r\nSet-Cookie: a=b",
                "https://evil.example",
                "https:/evil.example",
                "javascript:alert(1)",
                " /agents",
                "/a b",
                "/%"
            })
    void everythingElseLeadsToTheStartPage(String path) {
        assertThat(LocalPath.of(path)).isEqualTo("/");
    }
}
