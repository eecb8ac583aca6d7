package dev.myriarch.app.restore;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.evidence.SigningKeys;
import dev.myriarch.platform.evidence.VerificationKey;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Replaces the backup's signing key, which may have been retired since. Keys from the log are only
 * printed, because a log must not make the server trust anything.
 */
record SigningKeyReview(Database transaction, Instant now, ReviewReport report) {
    private static List<AccessChange.SigningKeyRotated> lostRotations(
            List<AccessChange> changes, List<VerificationKey> published) {
        return changes.stream()
                .filter(AccessChange.SigningKeyRotated.class::isInstance)
                .map(AccessChange.SigningKeyRotated.class::cast)
                .filter(each -> !published.contains(each.key()))
                .toList();
    }

    private SigningKeys keys() {
        InstantSource clock = InstantSource.fixed(now);
        return new SigningKeys(new KeyValueStorePg(transaction, clock), clock, Optional.empty());
    }

    void apply(List<AccessChange> changes, boolean isLogComplete) {
        SigningKeys keys = keys();
        List<VerificationKey> published = keys.published();
        List<AccessChange.SigningKeyRotated> lost = lostRotations(changes, published);
        if (keys.isPrivateKeyStored()) {
            new AuditLogPg(transaction)
                    .record(
                            AuditAction.ROTATE_SIGNING_KEY.event(
                                    now,
                                    RestoreReview.ACTOR,
                                    keys.rotate().id(),
                                    true,
                                    Value.emptyMapping()));
            report.changed(
                    "rotated the signing key; auditors must add the new public key to their key file");
        } else if (published.isEmpty()) {
            report.changed(
                    "found no signing key in the backup; auditors must add the server's next one to their key file");
        } else {
            report.ask(
                    "the signing key is in trust.signingKeyFile, and was not rotated; if you restored that file too, replace it and restart the replicas");
        }
        if (!published.isEmpty() && (!lost.isEmpty() || !isLogComplete)) {
            report.ask(
                    "the backup's signing key %s retired later, and the server still lists it; if it was stolen, tell auditors to keep it out of their key file. Earlier keys, newest first: %s"
                            .formatted(
                                    lost.isEmpty() ? "may have been" : "was",
                                    published.stream()
                                            .map(VerificationKey::id)
                                            .collect(Collectors.joining(", "))));
        }
        for (AccessChange.SigningKeyRotated each : lost) {
            report.ask(
                    "the backup lacks the signing key %s of %s; to verify what it signed, keep or add it: printf -- '%s' >>keys.pem"
                            .formatted(
                                    each.key().id(),
                                    each.at(),
                                    each.key().pem().replace("\n", "\\n")));
        }
    }
}
