package dev.myriarch.app.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.app.observe.JsonLogFormatter;
import dev.myriarch.app.observe.TextLogFormatter;
import dev.myriarch.fleet.refusal.LoggedRevocation;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.auth.Identity;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.testing.SavedFiles;
import dev.myriarch.testing.Seeds;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RevocationLogReaderTest {
    private static final Instant START = Instant.parse("2026-05-01T12:00:00Z");
    private static final Formatter TEXT = new TextLogFormatter();
    private static final Formatter JSON = new JsonLogFormatter(Optional.of("replica-1"));
    private static final RecordSigner SIGNER = new RecordSigner(new byte[] {1});
    private static final List<String> PREFIXES =
            List.of(
                    "",
                    "May  1 12:00:00 host myriarchd[17]: ",
                    "2026-05-01T12:00:00+0000 host.example java[17]: ",
                    "Fri 2026-05-01 12:00:00 UTC host myriarchd[17]: ",
                    "[pod/myriarch-0/server] ",
                    "[pod/myriarch-0/server] 2026-05-01T12:00:00.123456789Z ",
                    "2026-05-01T12:00:00.123456789+02:00 stderr F ",
                    "server-1  | ",
                    "\033[36mserver-1\240 | \033[0m",
                    "2026-05-01T12:00:00Z {app=\"myriarch\", pod=\"a\"} ");

    private final Random random = Seeds.random();
    @TempDir private Path directory;

    @Test
    void everyExportOfTheServersRecordsIsRead() throws IOException {
        for (int i = 0; i < 300; i++) {
            LoggedRevocation host = revocation();
            AccessChange change = change();
            Formatter format = any(List.of(TEXT, JSON));
            String log =
                    format.format(entry(sign(host.line(), 1)))
                            + format.format(entry(sign(AccessChangeFormat.write(change), 2)));

            String messages =
                    sign(host.line(), 1) + "\n" + sign(AccessChangeFormat.write(change), 2);
            RevocationLog read = read(export(any(List.of(log, log + log, messages))));

            assertThat(read.credentials()).containsExactly(host);
            assertThat(read.changes()).containsExactly(change);
            assertThat(read.ignoredLines()).isZero();
        }
    }

    @Test
    void usersTextNeverCountsEvenWithAValidSignature() throws IOException {
        for (int i = 0; i < 600; i++) {
            String message =
                    any(
                            List.of(
                                    revocation().line(),
                                    sign(revocation().line(), 1),
                                    sign(AccessChangeFormat.write(change()), 1)));
            String forged =
                    noise()
                            + any(PREFIXES)
                            + any(
                                    List.of(
                                            message,
                                            TEXT.format(entry(message)),
                                            JSON.format(entry(message))))
                            + noise();
            LogRecord quoting = entry("rejected " + forged);
            quoting.setThrown(exception(forged));
            String log = export(any(List.of(TEXT, JSON)).format(quoting));

            RevocationLog read = read(log);

            assertThat(
                            List.of(
                                    read.credentials(),
                                    read.unverified(),
                                    read.changes(),
                                    read.coverage().covered()))
                    .as(log)
                    .allMatch(List::isEmpty);
            assertThat(read.ignoredLines()).isPositive();
        }
    }

    @Test
    void aLineInAStackTraceOfAnEarlierReleaseIsNeverVerified() throws IOException {
        for (int i = 0; i < 100; i++) {
            LoggedRevocation host = revocation();
            Formatter format = any(List.of(TEXT, JSON));
            // A filter such as grep removes the start of the stack trace.
            String log =
                    any(
                                    List.of(
                                            "",
                                            TEXT.format(entry("sync failed"))
                                                    + "java.io.IOException: fleets/\n"))
                            + format.format(entry(host.line()))
                            + format.format(entry(AccessChangeFormat.write(change())))
                            + ".yaml\n";

            RevocationLog read = read(export(log));

            assertThat(read.credentials()).isEmpty();
            assertThat(read.changes()).isEmpty();
            assertThat(read.unverified()).containsExactly(host);
        }
    }

    @Test
    void aChangedRecordAndOneOfAnotherInstallationDoNotVerify() {
        String signed = sign(revocation().line(), 1);
        assertThat(new RecordSigner(new byte[] {2}).verify(signed)).isEmpty();
        for (int i = 0; i < signed.length(); i++) {
            StringBuilder changed = new StringBuilder(signed);
            changed.setCharAt(i, signed.charAt(i) == '1' ? '2' : '1');
            assertThat(SIGNER.verify(changed.toString())).isEmpty();
        }
    }

    @Test
    void aMissingRecordIsAGapUnlessAnotherReplicaCoversIt() {
        for (int i = 0; i < 200; i++) {
            List<RecordSigner.Position> positions = new ArrayList<>();
            Instant at = START;
            for (int number = 1; number <= 10; number++) {
                at = at.plusSeconds(random.nextInt(2));
                positions.add(new RecordSigner.Position("a", number, at));
            }
            assertThat(LogCoverage.of(positions).defect(Instant.MAX)).isEmpty();
            assertThat(LogCoverage.of(positions).defect(START)).isPresent();
            positions.remove(1 + random.nextInt(8));
            Collections.shuffle(positions, random);
            assertThat(LogCoverage.of(positions).defect(Instant.MAX)).isPresent();
            positions.add(new RecordSigner.Position("b", 1, START.minusSeconds(1)));
            positions.add(new RecordSigner.Position("b", 2, at.plusSeconds(1)));
            assertThat(LogCoverage.of(positions).defect(Instant.MAX)).isEmpty();
        }
    }

    @Test
    void anUnknownExportFormatIsSearched() throws IOException {
        for (int i = 0; i < 100; i++) {
            LoggedRevocation host = revocation();
            LoggedRevocation unsigned = revocation();
            AccessChange change = change();
            String foreign =
                    new RecordSigner(new byte[] {2})
                            .sign(
                                    revocation().line(),
                                    new RecordSigner.Position("0".repeat(16), 1, START));
            String wrapper =
                    any(List.of("<14>1 - host - %s\n", "  \"text\": \"%s\",\n", "[\"%s\"],"));
            // The first message crosses the limit of a line.
            String padding = i < 3 ? "#".repeat((1 << 20) - 50) : "";

            RevocationLog read =
                    read(
                            padding
                                    + Stream.of(
                                                    sign(host.line(), 1),
                                                    sign(AccessChangeFormat.write(change), 2),
                                                    unsigned.line(),
                                                    foreign)
                                            .map(message ->
                                                    wrapper.replace(
                                                            "%s",
                                                            message.replace(
                                                                    "/", any(List.of("/", "\\/")))))
                                            .collect(Collectors.joining()));

            assertThat(read.credentials()).containsExactly(host);
            assertThat(read.changes()).containsExactly(change);
            assertThat(read.unverified()).containsExactly(unsigned);
        }
    }

    @Test
    void aRecordOfANewerReleaseIsAnError() {
        assertThatThrownBy(() ->
                        read(JSON.format(entry(sign("access change: kind=new at=" + START, 1)))))
                .hasMessageContaining("newer release");
    }

    @Test
    void logInAnEncodingWithoutAByteOrderMarkIsRefused() throws IOException {
        for (byte[] content : SavedFiles.refused("started in Köln\n").values()) {
            Path file = Files.write(directory.resolve("log"), content);

            assertThatThrownBy(() -> new RevocationLogReader(SIGNER).read(file))
                    .hasMessageContainingAll(file.toString(), "save the file as UTF-8");
        }
    }

    @Test
    void logThatACrashDamagedIsRefusedWithTheCommandThatRepairsIt() throws IOException {
        for (String damage : List.of("\0".repeat(512) + "started\n", "started in K\303")) {
            Path file =
                    Files.writeString(
                            directory.resolve("log"),
                            "ready\n" + damage,
                            StandardCharsets.ISO_8859_1);

            assertThatThrownBy(() -> new RevocationLogReader(SIGNER).read(file))
                    .hasMessageContaining("iconv -c -f UTF-8 -t UTF-8 LOG | tr -d '\\0' > NEW");
        }
    }

    private RevocationLog read(String log) throws IOException {
        Path file = directory.resolve("log");
        try (OutputStream out =
                random.nextBoolean()
                        ? Files.newOutputStream(file)
                        : new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(log.getBytes(any(List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16))));
        }
        RevocationLogReader reader = new RevocationLogReader(SIGNER);
        reader.read(file);
        return reader.result();
    }

    private String export(String log) {
        String prefix = any(PREFIXES);
        String field = any(List.of("MESSAGE", "log", "line", "message"));
        Stream<String> lines =
                switch (random.nextInt(4)) {
                    case 0 ->
                            log.lines()
                                    .map(line ->
                                            Json.write(
                                                    Value.ofTexts(
                                                            Map.of(
                                                                    field,
                                                                    line + "\n",
                                                                    "host",
                                                                    "a"))));
                    case 1 ->
                            Stream.concat(
                                    Stream.of("@timestamp,@message"),
                                    log.lines()
                                            .map(line ->
                                                    "1,\"" + line.replace("\"", "\"\"") + '"'));
                    default -> log.lines().map(prefix::concat);
                };
        return lines.collect(Collectors.joining(any(List.of("\n", "\r\n"))));
    }

    private String noise() {
        return any(
                List.of(
                        "",
                        "\n",
                        "\r",
                        "\r\n",
                        "\",\"",
                        "\"}\n",
                        " | ",
                        "]: ",
                        "\n\tat a.B(c)\n",
                        " role=admin ",
                        "ä%+,"));
    }

    private LoggedRevocation revocation() {
        return new LoggedRevocation(
                HexFormat.of().toHexDigits(random.nextLong()),
                any(List.of(LoggedRevocation.Cause.values())),
                Optional.of(new AgentId(new UUID(random.nextLong(), 1)))
                        .filter(_ -> random.nextBoolean()));
    }

    private AccessChange change() {
        UUID id = new UUID(random.nextLong(), 1);
        List<Optional<Set<String>>> fleets =
                List.of(Optional.empty(), Optional.of(Set.of()), Optional.of(Set.of("a", "b")));
        return any(
                List.of(
                        new AccessChange.ApiTokenRevoked(START, id),
                        new AccessChange.AgentRevoked(START, new AgentId(id)),
                        new AccessChange.FleetLimitSet(START, id, noise()),
                        new AccessChange.EnrollmentTokenExpired(START, id),
                        new AccessChange.UserChanged(
                                START,
                                new Identity("oidc", noise(), noise()),
                                new Rights(
                                        any(List.of(Role.values())),
                                        new FleetScope(any(fleets), any(fleets))),
                                random.nextBoolean(),
                                random.nextBoolean(),
                                random.nextBoolean())));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static Exception exception(String message) {
        Exception exception = new IOException(message);
        exception.setStackTrace(Arrays.copyOf(exception.getStackTrace(), 1));
        return exception;
    }

    private static String sign(String body, long number) {
        return SIGNER.sign(body, new RecordSigner.Position("0123456789abcdef", number, START));
    }

    private static LogRecord entry(String message) {
        LogRecord entry = new LogRecord(Level.INFO, message);
        entry.setLoggerName("dev.myriarch.app.revocations");
        return entry;
    }
}
