package dev.myriarch.platform.audit;

import dev.myriarch.lib.base.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Follows the chain from its beginning to its end and says what does not fit. Confined to one
 * check.
 */
public final class ChainCheck {
    /**
     * An entry that is chained this much later than it says was written later, too: the leader
     * chains within seconds, and clocks of replicas differ by less.
     */
    private static final Duration LATE = Duration.ofMinutes(10);

    private static final int MOST_FINDINGS = 100;

    private final Ends ends;
    private final List<String> findings = new ArrayList<>();
    private final List<String> seams = new ArrayList<>();
    private long position;
    private String hash;
    private Optional<AuditEntry> previous = Optional.empty();
    private Instant newest = Instant.MIN;
    private long count;

    /**
     * What the log says of its ends.
     *
     * @param anchor the newest entry that was removed because of its age; position 0 when none was
     * @param head the newest one that was chained
     * @param noted an end of the chain that somebody outside noted earlier
     */
    public record Ends(
            AuditEntry.Link anchor, AuditEntry.Link head, Optional<AuditEntry.Link> noted) {}

    public ChainCheck(Ends ends) {
        this.ends = ends;
        position = ends.anchor().position();
        hash = ends.anchor().hash();
        ends.noted()
                .filter(noted -> noted.position() <= position && !noted.equals(ends.anchor()))
                .ifPresent(noted ->
                        say(
                                noted.position() == position
                                        ? "the log has another hash at position %d than the one that was noted: it was rewritten"
                                                .formatted(position)
                                        : "nothing to compare with what was noted at position %d: the log begins after position %d; note its end again before entries are removed for their age"
                                                .formatted(noted.position(), position)));
    }

    /** The next entry, in the order of positions. */
    public void add(AuditEntry entry) {
        AuditEntry.Link link = entry.link().orElseThrow();
        count++;
        if (link.position() <= position) {
            say(
                    "%s was inserted: the log was already beyond its position %d"
                            .formatted(name(entry), link.position()));
            return;
        }
        boolean isNext = link.position() == position + 1;
        if (!isNext) {
            say(
                    "%d missing: positions %d to %d, between %s and %s"
                            .formatted(
                                    link.position() - position - 1,
                                    position + 1,
                                    link.position() - 1,
                                    previous.map(ChainCheck::name).orElse("the beginning"),
                                    name(entry)));
        } else if (!AuditChain.hash(hash, link.position(), entry).equals(link.hash())) {
            say("%s was changed or inserted: its hash does not match".formatted(name(entry)));
        }
        if (ends.noted()
                .filter(noted -> noted.position() == link.position())
                .filter(noted -> !noted.hash().equals(link.hash()))
                .isPresent()) {
            say(
                    "%s has another hash than the one that was noted: the log before it was rewritten"
                            .formatted(name(entry)));
        }
        if (entry.event().action().equals(AuditAction.CONTINUE_LOG.text())
                && seams.size() < MOST_FINDINGS) {
            seams.add(
                    "%s: entries before it may be missing, because %s"
                            .formatted(name(entry), reason(entry)));
        }
        Instant at = entry.event().at();
        if (at.plus(LATE).isBefore(newest)) {
            say(
                    "%s was inserted later than it says: entries before it are from %s"
                            .formatted(name(entry), AuditChain.time(newest)));
        }
        newest = at.isAfter(newest) ? at : newest;
        position = link.position();
        hash = link.hash();
        previous = Optional.of(entry);
    }

    /** After the last entry: what does not fit, in the order of the log; empty: nothing. */
    public List<String> findings() {
        List<String> all = new ArrayList<>(findings);
        AuditEntry.Link head = ends.head();
        if (position < head.position()) {
            all.add(
                    "%d missing at the end: positions %d to %d"
                            .formatted(head.position() - position, position + 1, head.position()));
        } else if (position > head.position()) {
            all.add(
                    "%s was inserted: the chain ends at position %d"
                            .formatted(
                                    previous.map(ChainCheck::name).orElse("an entry"),
                                    head.position()));
        } else if (!hash.equals(head.hash())) {
            all.add("the last entry has another hash than the end of the chain");
        }
        if (ends.noted().filter(noted -> noted.position() > position).isPresent()) {
            all.add("the log is shorter than when its end was noted");
        }
        return all;
    }

    /**
     * Where the log went on after a loss that the server noticed; what was noted before may not
     * fit.
     */
    public List<String> seams() {
        return List.copyOf(seams);
    }

    private static String reason(AuditEntry entry) {
        return entry.event().details().entries().get("reason") instanceof Value.Text(String reason)
                ? reason
                : "of an unknown reason";
    }

    /** The end of the chain, for somebody outside to note. */
    public AuditEntry.Link end() {
        return new AuditEntry.Link(position, hash);
    }

    /** Entries that were looked at. */
    public long count() {
        return count;
    }

    /** A log that was rewritten does not fit anywhere; the first findings say enough. */
    private void say(String finding) {
        if (findings.size() < MOST_FINDINGS) {
            findings.add(finding);
        }
    }

    private static String name(AuditEntry entry) {
        return "entry %d (%s, %s by %s)"
                .formatted(
                        entry.id(),
                        AuditChain.time(entry.event().at()),
                        entry.event().action(),
                        entry.event().actor());
    }
}
