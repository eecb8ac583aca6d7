package dev.myriarch.platform.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class EnvelopeTest {
    private static final String TYPE = "https://example.com/v1";
    private static final Value.Mapping PREDICATE =
            new Value.Mapping(Map.of("fleet", Value.of("caf\u00e9"), "hosts", Value.of(2)));

    private final SigningKey key = SigningKey.create();
    private final byte[] signed =
            Json.write(Envelope.sign(List.of(), TYPE, PREDICATE, key))
                    .getBytes(StandardCharsets.UTF_8);

    private Value.Mapping open(byte[] file) {
        return Envelope.open(file, TYPE, List.of(SigningKey.create().checking(), key.checking()));
    }

    @Test
    void whatWasSignedIsRead() {
        assertThat(open(signed)).isEqualTo(PREDICATE);
        assertThat(Json.write(Envelope.sign(List.of(), TYPE, PREDICATE, key)))
                .isEqualTo(new String(signed, StandardCharsets.UTF_8));
    }

    @Test
    void aChangedByteAnywhereIsFound() {
        assertThat(IntStream.range(0, signed.length))
                .allMatch(at -> {
                    byte[] changed = signed.clone();
                    changed[at] ^= 1;
                    try {
                        open(changed);
                        return false;
                    } catch (EvidenceException refused) {
                        return true;
                    }
                });
    }

    @Test
    void aRefusalSaysWhy() {
        assertThatThrownBy(
                        () -> Envelope.open(signed, TYPE, List.of(SigningKey.create().checking())))
                .isInstanceOf(EvidenceException.class)
                .hasMessageContaining(key.checking().id())
                .hasMessageContaining("from another installation");
        assertThatThrownBy(() -> Envelope.open(signed, "other", List.of(key.checking())))
                .hasMessageContaining("not the expected kind");
        String more =
                new String(signed, StandardCharsets.UTF_8).replaceFirst("\\{", "{\"note\":1,");
        assertThatThrownBy(() -> open(more.getBytes(StandardCharsets.UTF_8)))
                .hasMessageContaining("something was added");
        assertThatThrownBy(() -> open("{}".getBytes(StandardCharsets.UTF_8)))
                .hasMessageContaining("not a signed statement");
        assertThatThrownBy(() -> VerificationKey.readAll("nothing"))
                .hasMessageContaining("no public key in PEM");
    }
}
