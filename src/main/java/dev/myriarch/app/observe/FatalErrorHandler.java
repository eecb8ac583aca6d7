package dev.myriarch.app.observe;

import dev.myriarch.lib.base.CriticalThread;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;

/**
 * Handles what no thread has caught. When fatal error, the server exits, it says so in one line and
 * ends the process at once, without an orderly stop, which could hang: connections break, agents go
 * to another replica, and the database gives the lead to another one.
 */
public final class FatalErrorHandler implements Thread.UncaughtExceptionHandler {
    /** Of a server that ended itself. */
    static final int EXIT_CODE = 70;

    private static final Logger LOG = System.getLogger("dev.myriarch.app");

    /** Made beforehand: there may be no memory left for a text. */
    private static final byte[] NO_MEMORY =
            line(
                    "the memory is exhausted, so the server ended itself: start it again, with a larger"
                            + " heap (-Xmx) if that happens again");

    private final OutputStream errors = new FileOutputStream(FileDescriptor.err);

    /** From now on, for every thread of the process. */
    public static void install() {
        Thread.setDefaultUncaughtExceptionHandler(new FatalErrorHandler());
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        if (CriticalThread.isFatal(failure)) {
            end(NO_MEMORY);
        } else if (failure instanceof CriticalThread.EndedException) {
            try {
                LOG.log(Level.ERROR, "fatal error, the server exits", failure);
            } finally {
                end(line(failure.getMessage() + ", so the server ended itself: start it again"));
            }
        } else {
            LOG.log(Level.ERROR, "the thread " + thread.getName() + " failed", failure);
        }
    }

    private static byte[] line(String text) {
        return JournalPriorities.OF_PROCESS
                .withPriority(java.util.logging.Level.SEVERE, "myriarchd: " + text + "\n")
                .getBytes(StandardCharsets.UTF_8);
    }

    private void end(byte[] line) {
        try {
            errors.write(line);
        } catch (IOException nobodyReads) {
            // The exit code says it too.
        } finally {
            Runtime.getRuntime().halt(EXIT_CODE);
        }
    }
}
