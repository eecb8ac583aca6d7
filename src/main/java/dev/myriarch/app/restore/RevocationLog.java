package dev.myriarch.app.restore;

import dev.myriarch.fleet.refusal.LoggedRevocation;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.db.Jdbc;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * The server's own records in exported logs.
 *
 * @param unverified unsigned records of release 0.5.0, which quoted text may have imitated
 * @param ignoredLines look like a record, but are not a whole one of this installation
 */
public record RevocationLog(
        List<LoggedRevocation> credentials,
        List<LoggedRevocation> unverified,
        List<AccessChange> changes,
        LogCoverage coverage,
        long ignoredLines) {
    public static final RevocationLog EMPTY =
            new RevocationLog(List.of(), List.of(), List.of(), LogCoverage.of(List.of()), 0);

    public RevocationLog {
        credentials = List.copyOf(credentials);
        unverified = List.copyOf(unverified);
        changes = List.copyOf(changes);
    }

    public Optional<String> warning() {
        return ignoredLines == 0
                ? Optional.empty()
                : Optional.of(
                        "warning: ignored %s with the words of a revocation: quoted text, a cut line, or another installation's"
                                .formatted(Plural.of(ignoredLines, "line")));
    }

    /** The files may overlap, and their lines may be in any order. */
    public static RevocationLog read(List<Path> files, Jdbc database, InstantSource clock) {
        if (files.isEmpty()) {
            return EMPTY;
        }
        RevocationLogReader reader = new RevocationLogReader(RecordSigner.of(database, clock));
        files.forEach(reader::read);
        return reader.result();
    }
}
