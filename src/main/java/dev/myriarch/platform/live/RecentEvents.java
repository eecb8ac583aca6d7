package dev.myriarch.platform.live;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The last events with their ids, for clients whose connection broke. Confined to the lock of its
 * owner.
 */
final class RecentEvents {
    private final String prefix;
    private final int most;
    private final ArrayDeque<Sent> events = new ArrayDeque<>();
    private long last;

    /** An event as it was sent to everybody. */
    record Sent(String id, LiveEvent event) {}

    /**
     * @param owner of the ids: another replica, or this one after a start, has others
     * @param most events that are kept
     */
    RecentEvents(String owner, int most) {
        prefix = owner + "-";
        this.most = most;
    }

    Sent add(LiveEvent event) {
        last++;
        Sent sent = new Sent(prefix + last, event);
        events.add(sent);
        if (events.size() > most) {
            events.remove();
        }
        return sent;
    }

    /** What came after the event with this id; to read everything again when that is not known. */
    List<Sent> after(String id) {
        List<Sent> missed = new ArrayList<>();
        boolean found = false;
        for (Sent sent : events) {
            if (found) {
                missed.add(sent);
            }
            found |= sent.id().equals(id);
        }
        return found ? missed : List.of(new Sent(prefix + last, LiveEvent.RESYNC));
    }
}
