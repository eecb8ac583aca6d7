package dev.myriarch.lib.http.filter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Span;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TraceParentTest {
    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";

    @Test
    void theSpanOfTheCallerIsRead() {
        Span.Context context =
                TraceParent.parse("00-" + TRACE + "-b7ad6b7169203331-01").orElseThrow();
        assertThat(context.traceText()).isEqualTo(TRACE);
        assertThat(context.id()).isEqualTo(0xb7ad6b7169203331L);
    }

    @Test
    void laterVersionsMayHaveMoreFields() {
        assertThat(TraceParent.parse("01-" + TRACE + "-b7ad6b7169203331-01-more")).isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "00-" + TRACE + "-b7ad6b7169203331",
                "00-" + TRACE + "-b7ad6b7169203331-01-more",
                "ff-" + TRACE + "-b7ad6b7169203331-01",
                "00-00000000000000000000000000000000-b7ad6b7169203331-01",
                "00-" + TRACE + "-0000000000000000-01",
                "00-0AF7651916CD43DD8448EB211C80319C-b7ad6b7169203331-01"
            })
    void anythingElseNamesNoSpan(String header) {
        assertThat(TraceParent.parse(header)).isEmpty();
    }
}
