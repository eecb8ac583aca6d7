package dev.myriarch.testing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

final class SkipTest {
    @Test
    void failsInCiWhenTheReasonIsNotOnTheList() {
        assertThatThrownBy(() -> Skip.abort("SKIPPED FooTest: nginx is not installed", true))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("nginx is not installed", ".ci/allowed-skips");
    }

    @Test
    void skipsInCiWhenTheReasonIsOnTheList() {
        assertThatThrownBy(() ->
                        Skip.abort("SKIPPED FooTest: MYRIARCH_TEST_SAMPLES names no samples", true))
                .isInstanceOf(TestAbortedException.class);
    }

    @Test
    void skipsForAnyReasonOutsideCi() {
        assertThatThrownBy(() -> Skip.abort("SKIPPED FooTest: nginx is not installed", false))
                .isInstanceOf(TestAbortedException.class);
    }
}
