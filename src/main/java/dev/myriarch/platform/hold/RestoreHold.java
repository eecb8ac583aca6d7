package dev.myriarch.platform.hold;

import java.time.Instant;

/**
 * A restore that no administrator has reviewed yet.
 *
 * @param since when it was detected
 */
public record RestoreHold(Instant since, Evidence evidence) {
    /** How the restore was detected. The names are stored. */
    public enum Evidence {
        DUMP("it was loaded from a dump"),
        EARLIER_STATE("a replica has seen a later state of it"),
        OTHER_SERVER("it continues on another database server after a gap");

        private final String text;

        Evidence(String text) {
            this.text = text;
        }

        /** A clause about the database. */
        public String text() {
            return text;
        }

        /** Whether the database lacks data. A planned move leaves the other evidence too. */
        boolean provesLoss() {
            return this == EARLIER_STATE;
        }
    }

    /** For the log, the UI and refused requests. */
    public String message() {
        return "the database was restored (%s); hosts get no change and no secret until an administrator runs myriarchd review-restore on the server%s"
                .formatted(
                        evidence.text(),
                        evidence.provesLoss()
                                ? ""
                                : ". After a move or a blue/green switchover that lost no data, add --planned-move");
    }
}
