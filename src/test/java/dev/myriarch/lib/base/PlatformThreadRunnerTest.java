package dev.myriarch.lib.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

final class PlatformThreadRunnerTest {
    @Test
    void theWorkOfAVirtualThreadIsDoneByOneOfTheSystem() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Thread worker =
                    threads.submit(() ->
                                    PlatformThreadRunner.<Thread, RuntimeException>call(
                                            "own", Thread::currentThread))
                            .get();
            assertThat(worker.isVirtual()).isFalse();
            assertThat(worker.getName()).isEqualTo("own");
        }
    }

    @Test
    void whatTheWorkThrowsComesToItsCallerAsItIs() {
        for (Throwable failure :
                new Throwable[] {new IOException("gone"), new StackOverflowError()}) {
            assertThatThrownBy(() ->
                            PlatformThreadRunner.call(
                                    "own",
                                    () -> {
                                        throw failure;
                                    }))
                    .isSameAs(failure);
        }
    }

    @Test
    void whatTheWorkLogsNamesTheRequestOfItsCaller() {
        Map<LogContext.Field, String> fields =
                LogContext.call(
                        LogContext.Field.REQUEST,
                        "r-1",
                        () -> PlatformThreadRunner.call("own", LogContext::current));
        assertThat(fields).containsExactly(Map.entry(LogContext.Field.REQUEST, "r-1"));
    }
}
