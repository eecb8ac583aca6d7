package dev.myriarch.delivery.executor;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostListTest {
    @ParameterizedTest
    @CsvSource({
        "hooks.example.com, https://hooks.example.com/x, true",
        "Hooks.Example.com, https://HOOKS.example.com:8443/x, true",
        "hooks.example.com, https://hooks.example.com.evil.org/, false",
        "hooks.example.com, http://hooks.example.com/, false",
        "http://hooks.example.com, http://hooks.example.com/, true",
        "http://hooks.example.com, https://hooks.example.com/, false",
        "hooks.example.com:8443, https://hooks.example.com:8443/, true",
        "hooks.example.com:8443, https://hooks.example.com/, false",
        "hooks.example.com:443, https://hooks.example.com/, true",
        "*.example.com, https://a.b.example.com/, true",
        "*.example.com, https://example.com/, false",
        "*.example.com, https://badexample.com/, false",
        "*.example.com, http://a.example.com/, false",
    })
    void anEntryMatchesHosts(String entry, String address, boolean matches) {
        assertThat(new HostList(List.of(entry)).contains(URI.create(address))).isEqualTo(matches);
        assertThat(new HostList(List.of()).contains(URI.create(address))).isFalse();
        assertThat(
                        new HostList(List.of(HostList.nameOf(URI.create(address))))
                                .contains(URI.create(address)))
                .as("a message names the entry that is missing")
                .isTrue();
    }
}
