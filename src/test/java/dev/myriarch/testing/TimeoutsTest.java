package dev.myriarch.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs tests that ignore interrupts, with the project's JUnit settings and a short limit. */
final class TimeoutsTest {
    /** Has no permit only while this test runs, so the classes below pass on their own. */
    private static final Semaphore GATE = new Semaphore(1);

    @ParameterizedTest
    @ValueSource(classes = {BlockedMethod.class, BlockedSetup.class, BlockedDynamic.class})
    void aBlockedTestFailsAtItsTimeout(Class<?> blocked) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        GATE.acquireUninterruptibly();
        try {
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(blocked))
                                    .configurationParameter(
                                            DynamicTestTimeout.DEFAULT_TIMEOUT, "1s")
                                    .build(),
                            listener);
        } finally {
            GATE.release();
        }

        assertThat(listener.getSummary().getFailures())
                .singleElement()
                .satisfies(failure ->
                        assertThat(failure.getException()).hasMessageContaining("timed out after"));
    }

    private static void block() {
        GATE.acquireUninterruptibly();
        GATE.release();
    }

    static final class BlockedMethod {
        @Test
        void blocks() {
            block();
        }
    }

    static final class BlockedSetup {
        @BeforeAll
        static void blocks() {
            block();
        }

        @Test
        void isNotReached() {}
    }

    static final class BlockedDynamic {
        @TestFactory
        List<DynamicTest> blocks() {
            return List.of(DynamicTest.dynamicTest("blocks", TimeoutsTest::block));
        }
    }
}
