package dev.myriarch.lib.http.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Texts of others may get into a header: attributes of agents, names of files, values from Git. All
 * that we send passes one of these two places, where none can begin a line of its own.
 */
final class HeaderInjectionTest {
    private static final URI ADDRESS = URI.create("https://executor.example/start");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "web-1\r\nX-Admin: yes",
                "web-1\nX-Admin: yes",
                "web-1\rX-Admin: yes",
                "web-1\r\n\r\n<script>",
                "web-1\u0000",
                "web-1\u560d\u560aX-Admin: yes"
            })
    void noValueBeginsALine(String value) {
        assertThatThrownBy(() -> new ResponseHead(200).field("X-Host", value))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> request(Map.of("X-Host", value)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> request(Map.of(value, "x")))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void anHonestValueIsSentAsItIs() {
        assertThat(new String(request(Map.of("X-Host", "web-1")), StandardCharsets.ISO_8859_1))
                .contains("\r\nX-Host: web-1\r\n");
    }

    private static byte[] request(Map<String, String> fields) {
        return RequestText.head("POST", "/start", ADDRESS, Map.of(), fields);
    }
}
