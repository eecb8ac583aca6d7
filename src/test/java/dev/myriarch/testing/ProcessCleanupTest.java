package dev.myriarch.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs tests that leave processes behind, and checks that these end. */
final class ProcessCleanupTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Path HERE = Path.of("").toAbsolutePath();

    /** A parent and a child that both ignore SIGTERM. */
    private static final List<String> STUBBORN =
            List.of("sh", "-c", "trap '' TERM; sleep 600 & echo pids $$ $!; wait");

    private static final List<ProcessHandle> LEAKED = new CopyOnWriteArrayList<>();

    @AfterEach
    void killSurvivors() {
        LEAKED.forEach(ProcessHandle::destroyForcibly);
        LEAKED.clear();
    }

    @ParameterizedTest
    @ValueSource(classes = {FailingMethod.class, FailingSetup.class, TimedOutMethod.class})
    void processesOfAFailedTestEndAndOthersKeepRunning(Class<?> failing) {
        try (ProcessUnderTest other = ProcessUnderTest.start(STUBBORN, HERE, Map.of())) {
            SummaryGeneratingListener listener = new SummaryGeneratingListener();

            run(failing, listener);

            assertThat(listener.getSummary().getTotalFailureCount()).isEqualTo(1);
            assertThat(LEAKED).hasSize(2);
            awaitEndOfLeaked();
            assertThat(other.process().isAlive()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILL", "TERM"})
    void processesEndWithTheTestJvm(String signal) throws InterruptedException {
        List<String> command =
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        HangingJvm.class.getName());
        try (ProcessUnderTest jvm = ProcessUnderTest.start(command, HERE, Map.of())) {
            LEAKED.addAll(handles(jvm.awaitLine("leaked ", LIMIT)));
            assertThat(LEAKED).hasSize(5).allMatch(ProcessCleanupTest::isRunning);
            // The watchdog learns of a plain ProcessBuilder's children by polling.
            Thread.sleep(Duration.ofSeconds(2));

            jvm.signal(signal);

            awaitEndOfLeaked();
        }
    }

    private static void awaitEndOfLeaked() {
        Await.until(
                "the end of " + LEAKED,
                LIMIT,
                () -> LEAKED.stream().noneMatch(ProcessCleanupTest::isRunning));
    }

    /** Not a zombie: in a container, no process may be there to reap orphans. */
    private static boolean isRunning(ProcessHandle process) {
        try {
            return process.isAlive()
                    && !Files.readString(Path.of("/proc/" + process.pid(), "stat"))
                            .contains(") Z ");
        } catch (IOException noProcFileSystem) {
            return process.isAlive();
        }
    }

    private static void run(Class<?> test, SummaryGeneratingListener listener) {
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(test))
                                .build(),
                        listener);
    }

    private static String leak() {
        String pids = ProcessUnderTest.start(STUBBORN, HERE, Map.of()).awaitLine("pids ", LIMIT);
        LEAKED.addAll(handles(pids));
        return pids;
    }

    private static List<ProcessHandle> handles(String pids) {
        List<ProcessHandle> handles = new ArrayList<>();
        for (String pid : pids.split(" ")) {
            handles.add(ProcessHandle.of(Long.parseLong(pid)).orElseThrow());
        }
        return handles;
    }

    static final class FailingMethod {
        @Test
        void fails() {
            throw new AssertionError("leaked " + leak());
        }
    }

    static final class FailingSetup {
        @BeforeAll
        static void fails() {
            throw new AssertionError("leaked " + leak());
        }

        @Test
        void isNotReached() {}
    }

    static final class TimedOutMethod {
        @BeforeAll
        static void start() {
            leak();
        }

        @Test
        @Timeout(1)
        void hangs() throws InterruptedException {
            Thread.sleep(LIMIT);
        }
    }

    /** Prints the IDs of four leaked processes and of the watchdog, which has to end too. */
    static final class HangingJvm {
        public static void main(String[] arguments) {
            run(HangingJvm.class, new SummaryGeneratingListener());
        }

        @Test
        void hangs() throws IOException, InterruptedException {
            Process plain = new ProcessBuilder(STUBBORN).start();
            String pids = plain.inputReader().readLine().replace("pids ", "");
            System.out.printf(
                    "leaked %s %s %s%n", pids, leak(), ProcessWatchdog.ensureStarted().pid());
            Thread.sleep(LIMIT);
        }
    }
}
