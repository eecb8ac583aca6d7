package dev.myriarch.platform.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ExportCheckTest {
    private static final Instant NOW = Instant.parse("2026-01-31T12:00:00.123Z");

    /** The oldest first, as the API writes them. */
    private final List<String> lines = new ArrayList<>();

    private final List<AuditEntry.Link> links = new ArrayList<>();

    ExportCheckTest() {
        String hash = AuditChain.START;
        for (int id = 1; id <= 4; id++) {
            AuditEntry entry = entry(id);
            hash = AuditChain.hash(hash, id, entry);
            links.add(new AuditEntry.Link(id, hash));
            Map<String, Value> line = new LinkedHashMap<>(AuditChain.facts(id, entry).entries());
            line.put("hash", Value.of(hash));
            lines.add(Json.write(new Value.Mapping(line)));
        }
    }

    private static AuditEntry entry(int id) {
        return new AuditEntry(
                id,
                AuditAction.PAUSE_ROLLOUT.event(
                        NOW.plusSeconds(id),
                        "user:1",
                        "r" + id,
                        true,
                        new Value.Mapping(
                                Map.of(
                                        "reason",
                                        Value.of("it's \u00fcber"),
                                        "share",
                                        Value.of(0.1)))),
                "",
                "192.0.2.1",
                Optional.empty());
    }

    private static ExportCheck check(List<String> lines) {
        return check(lines, Optional.empty(), Optional.empty());
    }

    private static ExportCheck check(
            List<String> lines, Optional<AuditEntry.Link> before, Optional<AuditEntry.Link> noted) {
        ExportCheck check = new ExportCheck(before, noted);
        lines.forEach(check::add);
        return check;
    }

    @Test
    void aWholeLogIsSoundInEitherDirection() {
        for (List<String> file : List.of(lines, lines.reversed())) {
            ExportCheck check = check(file);
            assertThat(check.findings()).isEmpty();
            assertThat(check.remarks()).isEmpty();
            assertThat(check.checked()).isEqualTo(4);
            assertThat(check.end()).hasValue(links.getLast());
        }
    }

    /** Ids are given when a transaction begins, and places when it has ended. */
    @Test
    void neighboursMayHaveChangedPlaces() {
        Collections.swap(lines, 1, 2);
        assertThat(check(lines).findings()).isEmpty();
        assertThat(check(lines.reversed()).findings()).isEmpty();
    }

    @Test
    void theChangedLineIsNamedAndNoOther() {
        for (String change : List.of("r2>r9", "\"hash\":\">\"hash\":\"0")) {
            List<String> file = new ArrayList<>(lines);
            String[] both = change.split(">");
            file.set(1, file.get(1).replace(both[0], both[1]));
            assertThat(check(file).findings())
                    .containsExactly(
                            "line 2: entry 2 (2026-01-31T12:00:02.123Z, rollout.pause) was changed or inserted: its hash does not match");
        }
    }

    @Test
    void aChangedByteAnywhereIsFound() {
        byte[] file = String.join("\n", lines.reversed()).getBytes(StandardCharsets.UTF_8);
        assertThat(IntStream.range(0, file.length))
                .allMatch(at -> {
                    byte[] changed = file.clone();
                    changed[at] ^= 1;
                    ExportCheck check =
                            check(new String(changed, StandardCharsets.UTF_8).lines().toList());
                    return !check.findings().isEmpty();
                });
    }

    /** Names may change after an entry was written, so they prove nothing; ids do. */
    @Test
    void aFileWithNamesSaysThatTheyAreNotChecked() {
        lines.set(1, lines.get(1).replaceFirst("}$", ",\"actorName\":\"Somebody else\"}"));
        ExportCheck check = check(lines);
        assertThat(check.findings()).isEmpty();
        assertThat(check.remarks())
                .containsExactly(
                        "not checked: actorName and targetName, which may change; the ids beside them were checked");
    }

    @Test
    void aMissingEntryIsNamedByTheOneAfterIt() {
        lines.remove(2);
        assertThat(check(lines).findings())
                .containsExactly(
                        "line 3: the entry before entry 4 (2026-01-31T12:00:04.123Z, rollout.pause)"
                                + " is missing");
    }

    @Test
    void theRestOfALogThatBeganEarlierNeedsTheEndBefore() {
        List<String> rest = lines.subList(2, 4);
        ExportCheck alone = check(rest);
        assertThat(alone.findings()).isEmpty();
        assertThat(alone.checked()).isOne();
        assertThat(alone.remarks())
                .singleElement()
                .asString()
                .startsWith("not checked: line 1: entry 3 ");

        ExportCheck after = check(rest, Optional.of(links.get(1)), Optional.empty());
        assertThat(after.findings()).isEmpty();
        assertThat(after.remarks()).isEmpty();
        assertThat(after.checked()).isEqualTo(2);
        assertThat(check(rest, Optional.of(links.getFirst()), Optional.empty()).findings())
                .singleElement()
                .asString()
                .startsWith("line 1: the entry before entry 3 ");
    }

    /** Entries are written without a place; somebody who slips one in has no hash for it either. */
    @Test
    void onlyTheNewestMayHaveNoPlaceYet() {
        String entry = "{\"id\":%d,\"time\":\"t\",\"action\":\"a\"}";
        lines.add(entry.formatted(5));
        assertThat(check(lines).findings()).isEmpty();
        assertThat(check(lines).remarks())
                .containsExactly("not checked: line 5: entry 5 (t, a), which was too new");

        lines.add(1, entry.formatted(1));
        assertThat(check(lines).findings())
                .singleElement()
                .asString()
                .startsWith(
                        "line 2: entry 1 (t, a) has no place in the chain, and later ones have");
    }

    @Test
    void aNotedEndMustBeThere() {
        assertThat(check(lines, Optional.empty(), Optional.of(links.get(2))).findings()).isEmpty();
        assertThat(
                        check(lines, Optional.empty(), Optional.of(new AuditEntry.Link(3, "ab")))
                                .findings())
                .singleElement()
                .asString()
                .contains("another hash than the one that was noted");
        assertThat(
                        check(lines.subList(0, 2), Optional.empty(), Optional.of(links.getLast()))
                                .findings())
                .containsExactly("position 4, which was noted, is not in the file");
    }

    @Test
    void whatIsNoWholeLogIsRefusedBeforeItFillsTheMemory() {
        ExportCheck check = new ExportCheck(Optional.empty(), Optional.empty());
        assertThatThrownBy(
                        () -> {
                            for (int position = 2; position < 30_000; position += 2) {
                                check.add(
                                        "{\"id\":1,\"position\":%d,\"hash\":\"ab\"}"
                                                .formatted(position));
                            }
                        })
                .hasMessageContaining("export it without filters");
    }
}
