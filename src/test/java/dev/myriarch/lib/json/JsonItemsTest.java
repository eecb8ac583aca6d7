package dev.myriarch.lib.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.Value;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class JsonItemsTest {
    private static final JsonLimits LIMITS = JsonLimits.defaults().withMaximumBytes(10_000);

    @Test
    void itemsComeOneByOneWithTheFieldsThatAreWanted() throws IOException {
        assertThat(
                        read(
                                """
                                [{"tag": "v1", "body": {"tag": 1}, "assets": [{"tag": "a", "x": 2}]},
                                 7]
                                """))
                .extracting(Json::write)
                .containsExactly("{\"tag\":\"v1\",\"assets\":[{\"tag\":\"a\"}]}", "7");
        assertThat(read("[]")).isEmpty();
    }

    @Test
    void whatIsNoListIsRefusedWithThePlace() {
        assertThatThrownBy(() -> read("<html>"))
                .isInstanceOf(JsonException.class)
                .hasMessageContaining("line 1");
        assertThatThrownBy(() -> read("{\"message\": \"no\"}"))
                .isInstanceOf(JsonException.class)
                .hasMessageContaining("a list is expected");
        assertThatThrownBy(() -> read("[{\"tag\": \"v1\"},\n{\"tag\": "))
                .isInstanceOf(JsonException.class)
                .hasMessageContaining("line 2")
                .hasMessageContaining("ends too early");
        assertThatThrownBy(() -> read("[1] 2")).isInstanceOf(JsonException.class);
    }

    @Test
    void anItemIsBoundedAndTheListIsNot() throws IOException {
        String item = "{\"tag\": \"" + "a".repeat(5_000) + "\"}";
        assertThat(read("[" + (item + ",").repeat(50) + item + "]")).hasSize(51);
        assertThatThrownBy(() -> read("[\"" + "a".repeat(50_000) + "\"]"))
                .isInstanceOf(JsonException.class)
                .hasMessageContaining("more than 10000 characters");
    }

    @Test
    void aStreamThatBreaksIsNoFaultOfTheText() {
        InputStream broken =
                new InputStream() {
                    @Override
                    public int read() throws IOException {
                        throw new IOException("the peer went away");
                    }

                    @Override
                    public int read(byte[] target, int offset, int length) throws IOException {
                        return read();
                    }
                };
        assertThatThrownBy(() -> new JsonItems(broken, Set.of(), LIMITS).next())
                .isInstanceOf(IOException.class)
                .hasMessage("the peer went away");
    }

    private static List<Value> read(String text) throws IOException {
        JsonItems items =
                new JsonItems(
                        new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
                        Set.of("tag", "assets"),
                        LIMITS);
        List<Value> all = new ArrayList<>();
        for (Optional<Value> next = items.next(); next.isPresent(); next = items.next()) {
            all.add(next.get());
        }
        return all;
    }
}
