package dev.myriarch.updater;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Speaks with the service manager of Windows, so that no other program is needed between the two
 * (advapi32, "Service Functions"). There is one service in a process, and the functions that
 * Windows calls must be static and must not throw.
 */
@SuppressWarnings("restricted")
final class WindowsService {
    private static final int OWN_PROCESS = 0x10;
    private static final int STOPPED = 1;
    private static final int START_PENDING = 2;
    private static final int STOP_PENDING = 3;
    private static final int RUNNING = 4;
    private static final int ACCEPT_STOP_AND_SHUTDOWN = 1 | 4;
    private static final int CONTROL_STOP = 1;
    private static final int CONTROL_SHUTDOWN = 5;
    private static final int FAILED = 1066;

    /** After this time without a word Windows takes a service for stuck. */
    private static final Duration HINT = Duration.ofSeconds(20);

    private static final System.Logger LOG = System.getLogger("dev.myriarch.updater");
    private static final Arena ARENA = Arena.global();
    private static final CompletableFuture<Runnable> STOP = new CompletableFuture<>();
    private static final AtomicInteger CHECK_POINT = new AtomicInteger();
    private static volatile Work work = _ -> 1;
    private static volatile String service = "";
    private static volatile MemorySegment handle = MemorySegment.NULL;
    private static volatile int state = START_PENDING;

    private WindowsService() {}

    /** What the service does. */
    @FunctionalInterface
    interface Work {
        /**
         * @param onStop is told what makes this method return soon
         * @return exit code
         */
        int run(Consumer<Runnable> onStop);
    }

    /**
     * Runs as a service, and returns when it has ended. Call it first thing: Windows waits for a
     * sign of life.
     *
     * @return false when nobody but a person started this process
     */
    static boolean run(String name, Work job) throws IOException {
        work = job;
        service = name;
        // One entry, and one of zeros that ends the table.
        MemorySegment table = ARENA.allocate(32, 8);
        table.set(ValueLayout.ADDRESS, 0, wide(name));
        table.set(
                ValueLayout.ADDRESS,
                8,
                callback(
                        "serviceMain",
                        MethodType.methodType(void.class, int.class, MemorySegment.class),
                        FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT, ValueLayout.ADDRESS)));
        try {
            return (int)
                            function(
                                            "StartServiceCtrlDispatcherW",
                                            FunctionDescriptor.of(
                                                    ValueLayout.JAVA_INT, ValueLayout.ADDRESS))
                                    .invokeExact(table)
                    != 0;
        } catch (Throwable e) {
            throw new IOException("the service manager cannot be called", e);
        }
    }

    /** Called by Windows on a thread of its own; the service has ended when it returns. */
    static void serviceMain(int argumentCount, MemorySegment arguments) {
        int code = 1;
        try {
            MemorySegment control =
                    callback(
                            "control",
                            MethodType.methodType(
                                    int.class,
                                    int.class,
                                    int.class,
                                    MemorySegment.class,
                                    MemorySegment.class),
                            FunctionDescriptor.of(
                                    ValueLayout.JAVA_INT,
                                    ValueLayout.JAVA_INT,
                                    ValueLayout.JAVA_INT,
                                    ValueLayout.ADDRESS,
                                    ValueLayout.ADDRESS));
            handle =
                    (MemorySegment)
                            function(
                                            "RegisterServiceCtrlHandlerExW",
                                            FunctionDescriptor.of(
                                                    ValueLayout.ADDRESS,
                                                    ValueLayout.ADDRESS,
                                                    ValueLayout.ADDRESS,
                                                    ValueLayout.ADDRESS))
                                    .invokeExact(wide(service), control, MemorySegment.NULL);
            report(START_PENDING, 0);
            code =
                    work.run(stop -> {
                        STOP.complete(stop);
                        report(RUNNING, 0);
                    });
        } catch (Throwable e) {
            LOG.log(System.Logger.Level.ERROR, "the service failed", e);
        }
        report(STOPPED, code);
    }

    /** Called by Windows when somebody wants something of the service. */
    static int control(int code, int eventType, MemorySegment eventData, MemorySegment context) {
        if (code == CONTROL_STOP || code == CONTROL_SHUTDOWN) {
            report(STOP_PENDING, 0);
            Thread.ofPlatform().daemon().name("service-stop").start(WindowsService::stop);
        }
        return 0;
    }

    /** A change of the collector that has begun comes to its end first, which may take minutes. */
    private static void stop() {
        CompletableFuture<Void> _ = STOP.thenAccept(Runnable::run);
        try {
            while (state == STOP_PENDING) {
                Thread.sleep(HINT.dividedBy(4));
                if (state == STOP_PENDING) {
                    report(STOP_PENDING, 0);
                }
            }
        } catch (InterruptedException end) {
            Thread.currentThread().interrupt();
        }
    }

    private static void report(int next, int exitCode) {
        state = next;
        boolean pending = next == START_PENDING || next == STOP_PENDING;
        int[] fields = {
            OWN_PROCESS,
            next,
            next == RUNNING ? ACCEPT_STOP_AND_SHUTDOWN : 0,
            exitCode == 0 ? 0 : FAILED,
            exitCode,
            pending ? CHECK_POINT.incrementAndGet() : 0,
            pending ? (int) HINT.toMillis() : 0
        };
        try (Arena arena = Arena.ofConfined()) {
            int _ =
                    (int)
                            function(
                                            "SetServiceStatus",
                                            FunctionDescriptor.of(
                                                    ValueLayout.JAVA_INT,
                                                    ValueLayout.ADDRESS,
                                                    ValueLayout.ADDRESS))
                                    .invokeExact(
                                            handle,
                                            arena.allocateFrom(ValueLayout.JAVA_INT, fields));
        } catch (Throwable e) {
            LOG.log(System.Logger.Level.ERROR, "could not notify the service manager", e);
        }
    }

    private static MethodHandle function(String name, FunctionDescriptor type) {
        return Linker.nativeLinker()
                .downcallHandle(
                        SymbolLookup.libraryLookup("advapi32", ARENA).findOrThrow(name), type);
    }

    private static MemorySegment callback(
            String method, MethodType type, FunctionDescriptor descriptor) {
        try {
            return Linker.nativeLinker()
                    .upcallStub(
                            MethodHandles.lookup().findStatic(WindowsService.class, method, type),
                            descriptor,
                            ARENA);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException("a method of this class is missing", impossible);
        }
    }

    private static MemorySegment wide(String text) {
        return ARENA.allocateFrom(text, StandardCharsets.UTF_16LE);
    }
}
