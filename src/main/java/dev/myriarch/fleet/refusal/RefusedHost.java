package dev.myriarch.fleet.refusal;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * A credential that the server refused lately, and what the database has about its host.
 *
 * @param sharedToken the name of the enrollment token, if it is one
 * @param collector for an unknown credential, only the peer's claim
 * @param claimedName the name with which a known host credential was issued, or else the one that
 *     the peer reported, if any
 * @param stored the collector's row
 * @param loggedRevocation of any credential of that collector, after the backup
 */
public record RefusedHost(
        UUID id,
        Cause cause,
        Attempts attempts,
        Optional<String> sharedToken,
        Optional<AgentId> collector,
        String claimedName,
        Optional<StoredHost> stored,
        Optional<LoggedRevocation.Cause> loggedRevocation) {
    /** Why the credential is refused. */
    public enum Cause implements LowerCaseEnum {
        /** It is in a restored backup and awaits admission: {@code held_at} is set. */
        RESTORED,
        UNKNOWN,
        REVOKED,
        DECOMMISSIONED,
        EXPIRED
    }

    /**
     * @param client the {@code ClientKey} of the first attempt
     * @param hasSeveralPeers it came from several addresses, or with several claims
     * @param hasRival another restored or unknown credential names the same collector
     */
    public record Attempts(
            String client,
            Instant first,
            Instant last,
            boolean hasSeveralPeers,
            boolean hasRival) {}

    /**
     * @param client the {@code ClientKey} of its last connection; empty if there was none
     */
    public record StoredHost(
            String name, Optional<String> fleet, String client, Standing standing) {}

    /** Whether the database expects the host to come with another credential. */
    public enum Standing {
        /** Its credential awaits admission, or its updater may have replaced its shared token. */
        AWAITED,
        OFFLINE,
        ONLINE,
        REVOKED
    }

    /** The stored name, so that a peer cannot show one host's name and claim another's agents. */
    public String hostName() {
        return stored.map(StoredHost::name).orElse(claimedName);
    }
}
