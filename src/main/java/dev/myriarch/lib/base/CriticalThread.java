package dev.myriarch.lib.base;

import java.util.function.BooleanSupplier;

/**
 * Passes the unplanned end of a critical thread, and fatal JVM errors, to the uncaught exception
 * handler, which in a server ends the process. Otherwise a replica whose accept loop has died would
 * still count as healthy and could remain the leader.
 */
public final class CriticalThread {
    private static final int MAX_CAUSE_DEPTH = 20;

    private CriticalThread() {}

    /** Work that a process cannot do without has ended although nobody had asked for that. */
    public static final class EndedException extends RuntimeException {
        private EndedException(String work, Throwable cause) {
            super(work + " ended unexpectedly", cause);
        }

        private EndedException(String work) {
            super(work + " ended unexpectedly");
        }
    }

    /**
     * The work of a thread. It may end only when that is planned.
     *
     * @param name of the work, for whoever reads why the process ended
     * @param planned asked when the work has ended
     */
    public static Runnable work(String name, BooleanSupplier planned, Runnable work) {
        return () -> {
            try {
                work.run();
            } catch (RuntimeException failure) {
                throw new EndedException(name, failure);
            } catch (Error failure) {
                if (isFatal(failure)) {
                    // With an exhausted heap there is nothing to wrap it in.
                    throw failure;
                }
                throw new EndedException(name, failure);
            }
            if (!planned.getAsBoolean()) {
                throw new EndedException(name);
            }
        };
    }

    /**
     * For whoever catches a failure to go on after it: an error of the machine below goes to the
     * handler of uncaught errors all the same.
     */
    public static void survive(Throwable failure) {
        if (isFatal(failure)) {
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
        }
    }

    /**
     * True when the failure is, or was caused by, an error of the virtual machine such as a lack of
     * memory. A stack overflow ends the one task that ran into it and harms no other.
     */
    public static boolean isFatal(Throwable failure) {
        Throwable at = failure;
        for (int i = 0; at != null && i < MAX_CAUSE_DEPTH; i++) {
            if (at instanceof VirtualMachineError && !(at instanceof StackOverflowError)) {
                return true;
            }
            at = at.getCause();
        }
        return false;
    }
}
