package dev.myriarch.platform.audit;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Follows the chain through an export of the log and names the lines that do not fit. The file may
 * begin with the newest or with the oldest entry. An entry is kept only until the one before it has
 * come, so a file of any length needs little memory. Confined to one check.
 */
public final class ExportCheck {
    /** People may change names, so the hash is made without them. */
    private static final Set<String> NOT_HASHED = Set.of("hash", "actorName", "targetName");

    /** In a whole log an entry is at most as far from the one before as transactions overlap. */
    private static final int MOST_WAITING = 10_000;

    private static final int MOST_FINDINGS = 100;

    private final Optional<AuditEntry.Link> before;
    private final Optional<AuditEntry.Link> noted;
    private final Map<Long, Line> waiting = new HashMap<>();
    private final Map<Long, String> hashes = new HashMap<>();
    private final TreeMap<Long, Misfit> misfits = new TreeMap<>();
    private final TreeMap<Integer, String> others = new TreeMap<>();
    private Optional<AuditEntry.Link> end = Optional.empty();
    private boolean isNotedSeen;
    private boolean hasNames;
    private boolean allowsGaps;
    private boolean hasTooManyGaps;
    private long oldest = Long.MAX_VALUE;
    private int lines;
    private long checked;

    /** Where the log went on after a loss that the server noticed. */
    private final List<String> seams = new ArrayList<>();

    /** By id, entries that were so new that they had no place yet. */
    private final TreeMap<BigInteger, String> unchained = new TreeMap<>();

    private BigInteger newest = BigInteger.ZERO;

    /** An entry of the file; {@code facts} is what its hash is made of. */
    private record Line(int number, String name, long position, String hash, String facts) {
        String follows(String previous) {
            return Sha256.hex(previous + "\n" + facts);
        }
    }

    /**
     * @param expected the hash that follows from the entry before it
     */
    private record Misfit(Line line, String expected) {}

    /**
     * @param before the last entry that is not in the file, as its own check gave it; without it
     *     the oldest entry of the file stays unchecked, unless the log begins with it
     * @param noted an end of the log that somebody noted, which has to be in the file
     */
    public ExportCheck(Optional<AuditEntry.Link> before, Optional<AuditEntry.Link> noted) {
        this.before = before;
        this.noted = noted;
        before.ifPresent(link -> hashes.put(link.position(), link.hash()));
        if (before.isEmpty()) {
            hashes.put(0L, AuditChain.START);
        }
    }

    /** For a filtered export: {@link #add} then accepts any number of missing entries. */
    public void allowGaps() {
        allowsGaps = true;
    }

    /**
     * The next line of the file.
     *
     * @throws IllegalArgumentException when the file cannot be a whole log
     */
    public void add(String text) {
        lines++;
        if (text.isBlank()) {
            return;
        }
        Optional<Line> read = read(text);
        if (read.isEmpty()) {
            return;
        }
        Line line = read.get();
        AuditEntry.Link link = new AuditEntry.Link(line.position(), line.hash());
        if (end.filter(last -> last.position() >= line.position()).isEmpty()) {
            end = Optional.of(link);
        }
        oldest = Math.min(oldest, line.position());
        noted.filter(each -> each.position() == line.position())
                .ifPresent(each -> {
                    isNotedSeen = true;
                    if (!each.hash().equals(line.hash())) {
                        say(
                                "has another hash than the one that was noted: the log was rewritten",
                                line);
                    }
                });
        String previous = hashes.remove(line.position() - 1);
        if (previous != null) {
            compare(line, previous);
        } else if (waiting.putIfAbsent(line.position(), line) != null) {
            say("has the position %d of another line".formatted(line.position()), line);
            return;
        }
        Line next = waiting.remove(line.position() + 1);
        if (next != null) {
            compare(next, line.hash());
        } else {
            hashes.put(line.position(), line.hash());
        }
        if (waiting.size() > MOST_WAITING && allowsGaps) {
            hasTooManyGaps = true;
            waiting.clear();
            hashes.clear();
        } else if (waiting.size() > MOST_WAITING) {
            throw new IllegalArgumentException(
                    "the entries before %d lines are missing: only a whole log can be checked, so export it without filters"
                            .formatted(waiting.size()));
        }
    }

    private Optional<Line> read(String text) {
        Value value;
        try {
            value = Json.read(text);
        } catch (JsonException notJson) {
            others.put(lines, "line %d is not an entry: %s".formatted(lines, notJson.getMessage()));
            return Optional.empty();
        }
        Map<String, Value> entries = value.entriesOrEmpty();
        if (!(entries.get("id") instanceof Value.Int(var id))) {
            others.put(lines, "line %d is not an audit log entry".formatted(lines));
            return Optional.empty();
        }
        if (!entries.containsKey("position") && !entries.containsKey("hash")) {
            if (unchained.size() < MOST_WAITING) {
                unchained.put(id, "line %d: %s".formatted(lines, name(entries)));
            }
            return Optional.empty();
        }
        if (!(entries.get("position") instanceof Value.Int(var position))
                || position.signum() < 1
                || position.bitLength() >= Long.SIZE
                || !(entries.get("hash") instanceof Value.Text(String hash))) {
            others.put(lines, "line %d has no place in the chain".formatted(lines));
            return Optional.empty();
        }
        newest = newest.max(id);
        noteSeam(entries);
        hasNames |= entries.containsKey("actorName") || entries.containsKey("targetName");
        Map<String, Value> facts = new LinkedHashMap<>(entries);
        facts.keySet().removeAll(NOT_HASHED);
        return Optional.of(
                new Line(
                        lines,
                        name(entries),
                        position.longValue(),
                        hash,
                        Json.writeSorted(new Value.Mapping(facts))));
    }

    private void noteSeam(Map<String, Value> entry) {
        if (text(entry, "action").equals(AuditAction.CONTINUE_LOG.text())
                && seams.size() < MOST_FINDINGS) {
            seams.add(
                    "line %d: %s: entries before it may be missing, because a backup was restored or another database server took over"
                            .formatted(lines, name(entry)));
        }
    }

    private static String name(Map<String, Value> entry) {
        return "entry %s (%s, %s)"
                .formatted(text(entry, "id"), text(entry, "time"), text(entry, "action"));
    }

    private static String text(Map<String, Value> entry, String name) {
        return switch (entry.get(name)) {
            case Value.Text(String text) -> text;
            case Value.Int(var number) -> number.toString();
            case null, default -> "?";
        };
    }

    private void compare(Line line, String previous) {
        checked++;
        String expected = line.follows(previous);
        if (!expected.equals(line.hash()) && misfits.size() < MOST_FINDINGS) {
            misfits.put(line.position(), new Misfit(line, expected));
        }
    }

    private void say(String finding, Line line) {
        if (others.size() < MOST_FINDINGS) {
            others.put(
                    line.number(), "line %d: %s %s".formatted(line.number(), line.name(), finding));
        }
    }

    /** After the last line: what does not fit; empty: nothing. */
    public List<String> findings() {
        return findings(true);
    }

    /** Without the missing entries, which a filtered export has. */
    public List<String> findingsExceptGaps() {
        return findings(false);
    }

    private List<String> findings(boolean withGaps) {
        List<String> all = new ArrayList<>();
        misfits.forEach((position, misfit) -> {
            // Where only the hash of an entry was changed, the one after it is sound.
            Misfit earlier = misfits.get(position - 1);
            boolean isSound =
                    earlier != null
                            && misfit.line()
                                    .follows(earlier.expected())
                                    .equals(misfit.line().hash());
            if (!isSound) {
                all.add(
                        "line %d: %s was changed or inserted: its hash does not match"
                                .formatted(misfit.line().number(), misfit.line().name()));
            }
        });
        all.addAll(others.values());
        unchained.headMap(newest).values().stream()
                .limit(MOST_FINDINGS)
                .forEach(entry ->
                        all.add(
                                entry
                                        + " has no place in the chain, and later ones have; if it is new, export again in a minute"));
        if (withGaps) {
            all.addAll(gaps());
        }
        if (noted.isPresent() && !isNotedSeen) {
            all.add(
                    "position %d, which was noted, is not in the file"
                            .formatted(noted.get().position()));
        }
        return all;
    }

    private List<String> gaps() {
        if (hasTooManyGaps) {
            return List.of(
                    "the entries before more than %d lines are missing".formatted(MOST_WAITING));
        }
        Optional<Line> first = unchecked();
        return waiting.values().stream()
                .filter(line -> first.filter(line::equals).isEmpty())
                .sorted((one, other) -> Long.compare(one.position(), other.position()))
                .limit(MOST_FINDINGS)
                .map(line ->
                        "line %d: the entry before %s is missing"
                                .formatted(line.number(), line.name()))
                .toList();
    }

    /** Where the server noticed that entries may be lost. */
    public List<String> seams() {
        return List.copyOf(seams);
    }

    /** What else to know: seams of the log, and what cannot be checked with this file alone. */
    public List<String> remarks() {
        List<String> all = new ArrayList<>(seams);
        missingStart().ifPresent(all::add);
        if (hasNames) {
            all.add(
                    "not checked: actorName and targetName, which may change; the ids beside them were"
                            + " checked");
        }
        unchained.tailMap(newest).values().stream()
                .limit(MOST_FINDINGS)
                .forEach(entry -> all.add("not checked: " + entry + ", which was too new"));
        return all;
    }

    /** The remark for a file that does not begin with the first entry of the chain. */
    public Optional<String> missingStart() {
        return unchecked()
                .map(line ->
                        "not checked: line %d: %s, because the file does not have the entry before it"
                                .formatted(line.number(), line.name()));
    }

    /** The oldest entry of a log whose beginning was removed for its age. */
    private Optional<Line> unchecked() {
        return before.isPresent() ? Optional.empty() : Optional.ofNullable(waiting.get(oldest));
    }

    /** Entries that were compared with the one before them. */
    public long checked() {
        return checked;
    }

    /** The newest entry of the file, for somebody outside to note. */
    public Optional<AuditEntry.Link> end() {
        return end;
    }
}
