package dev.myriarch.testing;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Closes each {@link ProcessUnderTest} that a failed or timed-out test left open: those of the
 * method when it ends, and those of its class when the class ends. Starts the {@link
 * ProcessWatchdog} for all other processes. Registered for all tests as a service. Thread-safe.
 */
public final class ProcessCleanup implements TestExecutionListener {
    private record Start(Set<ProcessUnderTest> open, int failures) {}

    private final Map<TestIdentifier, Start> starts = new ConcurrentHashMap<>();
    private final AtomicInteger failures = new AtomicInteger();

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        ProcessWatchdog.ensureStarted();
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        starts.put(test, new Start(ProcessUnderTest.open(), failures.get()));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            failures.incrementAndGet();
        }
        Start start = starts.remove(test);
        if (start != null && start.failures() != failures.get()) {
            ProcessUnderTest.open().stream()
                    .filter(process -> !start.open().contains(process))
                    .forEach(ProcessUnderTest::close);
        }
    }
}
