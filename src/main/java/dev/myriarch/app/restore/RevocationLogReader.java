package dev.myriarch.app.restore;

import java.util.Set;
import java.util.HashSet;
import java.util.LinkedHashSet;
import dev.myriarch.fleet.refusal.LoggedRevocation;
import java.nio.file.Path;
import java.util.Optional;
import java.util.List;
import dev.myriarch.app.settings.StartupException;
import java.util.regex.Pattern;

/** Decides which lines of exported logs count. Confined to one thread. */
final class RevocationLogReader {
    private static final int MAX_REVOCATIONS = 200_000;
    private static final int MAX_RECORDS = 500_000;
    private static final Pattern CSV_HEADER = Pattern.compile("[\\w\"@. -]++(?:,[\\w\"@. -]++)++");

    private final RecordSigner signer;
    private final Set<LoggedRevocation> signed = new LinkedHashSet<>();
    private final Set<LoggedRevocation> unsignedJson = new LinkedHashSet<>();
    private final Set<LoggedRevocation> unsignedText = new LinkedHashSet<>();
    private final Set<AccessChange> changes = new LinkedHashSet<>();
    private final Set<RecordSigner.Position> positions = new HashSet<>();
    private long entries;
    private long ignored;
    private boolean hasTextEntry;
    private boolean hasRawStackTrace;
    private boolean isFirstLine;
    private boolean isCsv;
    private boolean isInsideCell;

    RevocationLogReader(RecordSigner signer) {
        this.signer = signer;
    }

    void read(Path file) {
        long entriesBefore = entries;
        long ignoredBefore = ignored;
        isFirstLine = true;
        isInsideCell = false;
        LogFile.read(file, this::add);
        if (entries == entriesBefore && ignored > ignoredBefore) {
            throw new StartupException(
                    "%s mentions revocations, but no line is a whole record of the server; nothing was changed. Export the original lines, one record a line; for a JSON array, use jq -c '.[]'"
                            .formatted(file));
        }
    }

    RevocationLog result() {
        Set<LoggedRevocation> verified = new LinkedHashSet<>(signed);
        Set<LoggedRevocation> unverified = new LinkedHashSet<>(unsignedText);
        // In a text log, an exception's message can imitate a JSON record too.
        (hasTextEntry && hasRawStackTrace ? unverified : verified).addAll(unsignedJson);
        unverified.removeAll(verified);
        return new RevocationLog(
                List.copyOf(verified),
                List.copyOf(unverified),
                List.copyOf(changes),
                LogCoverage.of(positions),
                ignored);
    }

    private void add(String line) {
        if (isFirstLine) {
            isFirstLine = false;
            isCsv = CSV_HEADER.matcher(line).matches();
        }
        ExportedLine parsed = isCsv ? parseRow(line) : LogLineParser.parse(line);
        hasRawStackTrace |= parsed instanceof ExportedLine.RawStackTrace;
        boolean counts = parsed instanceof ExportedLine.Entry entry && accept(entry);
        if (!counts && LogLineParser.BEGINNINGS.stream().anyMatch(line::contains)) {
            ignored++;
        }
        if (positions.size() > MAX_RECORDS
                || signed.size() + unsignedJson.size() + unsignedText.size() + changes.size()
                        > MAX_REVOCATIONS) {
            throw new StartupException(
                    "the log has more than %d revocations or %d signed records; give only the log since the backup"
                            .formatted(MAX_REVOCATIONS, MAX_RECORDS));
        }
    }

    /** A line that continues a quoted cell is part of a message. */
    private ExportedLine parseRow(String line) {
        ExportedLine parsed =
                isInsideCell ? new ExportedLine.Other() : LogLineParser.parseRow(line);
        isInsideCell ^= line.chars().filter(each -> each == '"').count() % 2 == 1;
        return parsed;
    }

    private boolean accept(ExportedLine.Entry entry) {
        entries++;
        hasTextEntry |= !entry.isJson();
        if (!entry.level().equals("INFO") || !entry.component().equals("app")) {
            return false;
        }
        Optional<RecordSigner.Position> position = signer.verify(entry.message());
        if (position.isPresent()) {
            positions.add(position.get());
            addSigned(RecordSigner.body(entry.message()));
            return true;
        }
        Optional<LoggedRevocation> unsigned = LoggedRevocation.parse(entry.message());
        unsigned.ifPresent((entry.isJson() ? unsignedJson : unsignedText)::add);
        return unsigned.isPresent();
    }

    private void addSigned(String body) {
        if (body.equals(RevocationLogger.CHECKPOINT)) {
            return;
        }
        try {
            LoggedRevocation.parse(body)
                    .ifPresentOrElse(signed::add, () -> changes.add(AccessChangeFormat.read(body)));
        } catch (IllegalArgumentException e) {
            throw new StartupException(
                    "the log has a record of a newer release; nothing was changed. Run this command with that release",
                    e);
        }
    }
}
