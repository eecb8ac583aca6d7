package dev.myriarch.platform.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import org.junit.jupiter.api.Test;

final class AuditChainTest {
    /** The expected text is what {@code jq -cS} printed for it. */
    @Test
    void textsAreHashedAsAuditorsPrintThem() {
        String text = "x\u2028y\u2029\u007f\u0001 \\u2028 \\\\u2029 \\ \"<&>' \ud83d\ude00";

        assertThat(AuditChain.asJqWrites(Json.writeSorted(Value.of(text))))
                .isEqualTo(
                        "\"x\u2028y\u2029\\u007f\\u0001 \\\\u2028 \\\\\\\\u2029 \\\\ \\\"<&>' \ud83d\ude00\"");
    }
}
