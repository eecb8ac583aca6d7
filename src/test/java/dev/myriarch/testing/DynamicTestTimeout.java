package dev.myriarch.testing;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;

/**
 * Applies the default timeout to each test of a {@code @TestFactory}; JUnit limits only the factory
 * method. Registered for all tests as a service.
 */
public final class DynamicTestTimeout implements InvocationInterceptor {
    static final String DEFAULT_TIMEOUT = "junit.jupiter.execution.timeout.default";

    @Override
    public void interceptDynamicTest(
            Invocation<@Nullable Void> invocation,
            DynamicTestInvocationContext test,
            ExtensionContext context) {
        // JUnit's 30s, 15m and 2h are also ISO 8601 durations.
        Duration limit =
                Duration.parse(
                        "PT" + context.getConfigurationParameter(DEFAULT_TIMEOUT).orElseThrow());
        assertTimeoutPreemptively(
                limit,
                () -> {
                    invocation.proceed();
                });
    }
}
