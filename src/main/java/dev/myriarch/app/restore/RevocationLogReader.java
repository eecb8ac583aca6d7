package dev.myriarch.app.restore;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.fleet.refusal.LoggedRevocation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Decides which lines of exported logs count. Confined to one thread. */
final class RevocationLogReader {
    private static final int MAX_REVOCATIONS = 200_000;
    private static final int MAX_RECORDS = 500_000;
    private static final Pattern CSV_HEADER = Pattern.compile("[\\w\"@. -]++(?:,[\\w\"@. -]++)++");

    /** A signed message, or a revocation of release 0.5.0, anywhere in a line. */
    private static final Pattern MESSAGE =
            Pattern.compile(
                    "(?:%s)[\\w .,:=%%+*-]{0,%d}+; record \\S{1,40} of \\S{1,40} hmac [0-9a-f]{32}|%s\\w{16}: \\w{1,20}, collector (?:none|[\\w-]{36})(?!; record)"
                            .formatted(
                                    String.join("|", LogLineParser.BEGINNINGS),
                                    LogFile.MAX_MESSAGE_LENGTH / 2,
                                    LoggedRevocation.PREFIX));

    private final RecordSigner signer;
    private final Set<LoggedRevocation> signed = new LinkedHashSet<>();
    private final Set<LoggedRevocation> unsigned = new LinkedHashSet<>();
    private final Set<AccessChange> changes = new LinkedHashSet<>();
    private final Set<RecordSigner.Position> positions = new HashSet<>();

    /** The messages in the current file, as long as none of its lines has a known format. */
    private final List<String> ofUnknownFormat = new ArrayList<>();

    private long ignored;
    private boolean hasKnownFormat;
    private boolean isFirstLine;
    private boolean isCsv;
    private boolean isInsideCell;

    RevocationLogReader(RecordSigner signer) {
        this.signer = signer;
    }

    /**
     * Searches a file in an unknown format, because log stores export in more formats than can be
     * listed.
     */
    void read(Path file) {
        long ignoredBefore = ignored;
        hasKnownFormat = false;
        isFirstLine = true;
        isInsideCell = false;
        LogFile.read(file, this::add);
        if (!hasKnownFormat) {
            for (String message : ofUnknownFormat) {
                if (accept(message)) {
                    ignored = Math.max(ignoredBefore, ignored - 1);
                }
            }
        }
        ofUnknownFormat.clear();
    }

    RevocationLog result() {
        return new RevocationLog(
                List.copyOf(signed),
                List.copyOf(unsigned),
                List.copyOf(changes),
                LogCoverage.of(positions),
                ignored);
    }

    private void add(String line) {
        if (isFirstLine) {
            isFirstLine = false;
            isCsv = CSV_HEADER.matcher(line).matches();
        }
        Optional<LogLineParser.Entry> entry = isCsv ? parseRow(line) : LogLineParser.parse(line);
        hasKnownFormat |= entry.isPresent();
        boolean counts =
                entry.filter(each -> each.level().equals("INFO") && each.component().equals("app"))
                        .map(each -> accept(each.message()))
                        .orElse(false);
        if (!counts && LogLineParser.BEGINNINGS.stream().anyMatch(line::contains)) {
            ignored++;
            if (!hasKnownFormat) {
                // Some JSON encoders escape these characters.
                MESSAGE.matcher(line.replace("\\/", "/").replace("\\u003d", "="))
                        .results()
                        .forEach(found -> ofUnknownFormat.add(found.group()));
            }
        }
        if (positions.size() + ofUnknownFormat.size() > MAX_RECORDS
                || signed.size() + unsigned.size() + changes.size() > MAX_REVOCATIONS) {
            throw new StartupException(
                    "the log has more than %d revocations or %d signed records; give only the log since the backup"
                            .formatted(MAX_REVOCATIONS, MAX_RECORDS));
        }
    }

    /** A line that continues a quoted cell is part of a message. */
    private Optional<LogLineParser.Entry> parseRow(String line) {
        Optional<LogLineParser.Entry> parsed =
                isInsideCell ? Optional.empty() : LogLineParser.parseRow(line);
        isInsideCell ^= line.chars().filter(each -> each == '"').count() % 2 == 1;
        return parsed;
    }

    private boolean accept(String message) {
        Optional<RecordSigner.Position> position = signer.verify(message);
        if (position.isPresent()) {
            positions.add(position.get());
            addSigned(RecordSigner.body(message));
            return true;
        }
        Optional<LoggedRevocation> revocation = LoggedRevocation.parse(message);
        revocation.ifPresent(unsigned::add);
        return revocation.isPresent();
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
