package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.pem.Pem;
import dev.myriarch.platform.audit.ExportCheck;
import dev.myriarch.platform.audit.ExportDigest;
import dev.myriarch.platform.audit.ExportSignature;
import dev.myriarch.platform.evidence.SigningKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code myrctl audit verify --key}. */
final class SignedAuditExportTest {
    private static final SigningKey KEY = SigningKey.create();
    private static final List<String> ENTRIES = entries(4);
    private static final List<String> SIGNED = signed(ENTRIES, Map.of(), KEY);

    @TempDir private Path folder;

    /** The newest first, as the server exports them. */
    private static List<String> entries(int count) {
        List<String> lines = new ArrayList<>();
        String hash = "";
        for (int id = 1; id <= count; id++) {
            Map<String, Value> entry = new LinkedHashMap<>();
            entry.put("id", Value.of(id));
            entry.put("action", Value.of("auth.login"));
            entry.put("position", Value.of(id));
            hash = Sha256.hex(hash + "\n" + Json.writeSorted(new Value.Mapping(entry)));
            entry.put("hash", Value.of(hash));
            entry.put("actorName", Value.of("déploy"));
            lines.add(Json.write(new Value.Mapping(entry)));
        }
        return lines.reversed();
    }

    private static List<String> signed(
            List<String> entries, Map<String, String> filters, SigningKey key) {
        ExportDigest digest = new ExportDigest();
        entries.forEach(digest::add);
        Value signature = ExportSignature.of(Instant.EPOCH, filters, digest.finish()).line(key);
        return Stream.concat(entries.stream(), Stream.of(Json.write(signature))).toList();
    }

    @BeforeEach
    void writeKey() {
        CommandRun.write(
                folder, "keys.pem", Pem.write("PUBLIC KEY", KEY.checking().key().getEncoded()));
    }

    private CommandRun verify(List<String> lines, String... options) {
        CommandRun.write(folder, "audit.ndjson", String.join("\n", lines) + "\n");
        return CommandRun.in(
                folder,
                Stream.concat(Stream.of("audit", "verify", "audit.ndjson"), Stream.of(options))
                        .toArray(String[]::new));
    }

    private String rejection(List<String> lines) {
        CommandRun run = verify(lines, "--key", "keys.pem");
        assertThat(run.exitCode()).as(run.transcript() + lines).isEqualTo(1);
        assertThat(run.out()).doesNotContain("OK");
        return run.out();
    }

    @Test
    void unchangedExportVerifiesWithItsNames() throws IOException {
        CommandRun run = verify(SIGNED, "--key", "keys.pem");

        assertThat(run.exitCode()).isZero();
        assertThat(run.out())
                .startsWith("OK: signed at 1970-01-01T00:00:00.000Z, and not changed since")
                .contains("entries: 4, the whole log", "end: 4:")
                .doesNotContain("not checked");

        Files.writeString(
                folder.resolve("powershell.ndjson"),
                "\uFEFF" + String.join("\r\n", SIGNED) + "\r\n\r\n",
                StandardCharsets.UTF_16LE);
        assertThat(
                        CommandRun.in(
                                folder,
                                "audit",
                                "verify",
                                "powershell.ndjson",
                                "--key",
                                "keys.pem"))
                .isEqualTo(run);
    }

    @Test
    void findingsSayWhatHappened() {
        assertThat(rejection(SIGNED.subList(2, 5))).contains("newest signed entry, 4");
        assertThat(rejection(without(3))).contains("oldest signed entry, 1");
        assertThat(rejection(without(1))).contains("signed 4, and the file has 3", "is missing");
        assertThat(rejection(ENTRIES)).contains("has no signature");
        assertThat(rejection(List.of())).contains("has no signature");
        assertThat(rejection(SIGNED.stream().map(line -> line.replace("déploy", "x")).toList()))
                .contains("a name");
        assertThat(rejection(signed(ENTRIES, Map.of(), SigningKey.create())))
                .contains("not one of yours");
        assertThat(rejection(Stream.concat(SIGNED.stream(), ENTRIES.stream()).toList()))
                .contains("lines after the signature: 4");
    }

    private static List<String> without(int index) {
        List<String> lines = new ArrayList<>(SIGNED);
        lines.remove(index);
        return lines;
    }

    @Test
    void everyEditIsRejected() {
        Random random = new Random(12);
        String whole = String.join("\n", SIGNED);
        for (int round = 0; round < 40; round++) {
            int at = 1 + random.nextInt(whole.length() - 1);
            char other = whole.charAt(at) == '7' ? '8' : '7';
            List<String> swapped = new ArrayList<>(SIGNED);
            int line = random.nextInt(SIGNED.size() - 1);
            Collections.swap(swapped, line, line + 1);

            rejection(List.of(whole.substring(0, at)));
            rejection(List.of(whole.substring(at)));
            rejection(List.of(whole.substring(0, at) + other + whole.substring(at + 1)));
            rejection(swapped);
        }
        rejection(List.of(whole.replace("1970-", "1971-")));
    }

    @Test
    void signatureDoesNotHideAChangeInTheDatabase() {
        List<String> changed = new ArrayList<>(ENTRIES);
        changed.set(1, changed.get(1).replace("login", "logout"));

        assertThat(rejection(signed(changed, Map.of(), KEY)))
                .contains("line 2", "hash does not match");
        assertThat(
                        verify(
                                        signed(without(1).subList(0, 3), Map.of(), KEY),
                                        "--key=keys.pem",
                                        "--allow-filtered")
                                .transcript())
                .contains("exit code 1", "is missing");
    }

    /** With more gaps than the check of the chain keeps in memory. */
    @Test
    void filteredExportVerifiesOnlyOnRequest() {
        List<String> all = entries(20_100);
        List<String> odd =
                IntStream.range(0, all.size()).filter(i -> i % 2 == 1).mapToObj(all::get).toList();
        Map<String, String> filters = Map.of("result", "failure");

        assertThat(rejection(signed(ENTRIES.subList(2, 4), filters, KEY)))
                .contains("filtered by result=failure", "--allow-filtered");
        assertThat(
                        verify(signed(odd, filters, KEY), "--key=keys.pem", "--allow-filtered")
                                .transcript())
                .contains("exit code 0", "entries: 10050, filtered by result=failure")
                .doesNotContain("end: ");
        assertThat(verify(odd, "--allow-filtered").transcript())
                .contains("exit code 2", "needs --key");
    }

    @Test
    void withoutAKeyTheSignatureIsNamedAsUnchecked() {
        assertThat(verify(SIGNED).transcript())
                .contains("exit code 0", "intact entries: 4", "not checked: the signature");
    }

    /** Earlier releases pass every line to this class, which has no rule for a signature. */
    @Test
    void checkOfEarlierReleasesAcceptsASignedExport() {
        ExportCheck check = new ExportCheck(Optional.empty(), Optional.empty());
        SIGNED.forEach(check::add);

        assertThat(check.findings()).isEmpty();
        assertThat(check.checked()).isEqualTo(4);
    }
}
