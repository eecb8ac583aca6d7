package dev.myriarch.updater;

import dev.myriarch.lib.base.Ellipsis;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;

/**
 * Tells people how it stands with the server: in the log when it changes and once an hour, and in a
 * file for the command {@code status}. A server that is away for days fills no disk.
 */
final class ConnectionLog {
    private static final System.Logger LOG = System.getLogger("dev.myriarch.updater");
    private static final Duration REMINDER = Duration.ofHours(1);
    private static final int LONGEST = 500;

    private final Supplier<String> server;
    private final StateFolder folder;
    private final InstantSource clock;
    private String trouble = "not connected yet";
    private Instant toldAt = Instant.MIN;

    ConnectionLog(Supplier<String> server, StateFolder folder, InstantSource clock) {
        this.server = server;
        this.folder = folder;
        this.clock = clock;
    }

    void opened() {
        LOG.log(System.Logger.Level.INFO, "connected to {0}", server.get());
        tell("");
    }

    void failed(String reason) {
        String text = printable(reason);
        Instant now = clock.instant();
        boolean isNew = !text.equals(trouble);
        if (isNew || !now.isBefore(toldAt.plus(REMINDER))) {
            toldAt = now;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "no connection to {0}: {1}. The collector keeps running",
                    server.get(),
                    text);
        }
        if (isNew) {
            tell(text);
        }
    }

    private void tell(String now) {
        trouble = now;
        folder.tellConnection(server.get(), now, Instant.now());
    }

    /** One line of limited length: others may have written it. */
    static String printable(String text) {
        return Ellipsis.after(text.replaceAll("\\p{Cntrl}+", " "), LONGEST);
    }
}
