package dev.myriarch.distribution.artifact;

import dev.myriarch.platform.domain.AgentId;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A host that gives packages to its neighbours, as it describes itself. Only its token is proved,
 * and nobody relies on the rest: hosts check what they get, and fall back to the server.
 *
 * @param hostName may be empty
 * @param site {@code site.id} of the hosts that it is for
 * @param appointed whether its enrollment token lets it be the relay of this site
 * @param url where they reach it, without a path
 * @param certificate SHA-256 of its certificate; empty without TLS
 * @param archives what it has and did
 */
public record Relay(
        AgentId id,
        String hostName,
        boolean online,
        String site,
        boolean appointed,
        String url,
        String certificate,
        Archives archives) {
    private static final Pattern SOUND_URL =
            Pattern.compile(
                    "https?://(\\[[0-9A-Fa-f:.]{2,45}]|[A-Za-z0-9.-]{1,253})(:(?<port>[0-9]{1,5}))?");

    private static final int HIGHEST_PORT = 65_535;

    public Relay {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(site, "site");
        Objects.requireNonNull(url, "url");
        Objects.requireNonNull(certificate, "certificate");
        Objects.requireNonNull(archives, "archives");
    }

    /**
     * Archives of a relay, by their SHA-256.
     *
     * @param held with their bytes
     * @param failed with the reason why it could not load them
     * @param loadedBytes from the server, since its start
     * @param servedBytes to hosts, since its start
     */
    public record Archives(
            Map<String, Long> held,
            Map<String, String> failed,
            long loadedBytes,
            long servedBytes) {
        public static final Archives NONE = new Archives(Map.of(), Map.of(), 0, 0);

        public Archives {
            held = Map.copyOf(held);
            failed = Map.copyOf(failed);
        }

        public long heldBytes() {
            return held.values().stream().mapToLong(Long::longValue).sum();
        }

        /** Bytes that did not cross the line to the server. */
        public long savedBytes() {
            return Math.max(0, servedBytes - loadedBytes);
        }
    }

    /**
     * Whether address and certificate are what they are to be. They become headers of offers: with
     * a line break in one of them hosts that know no relays could not ask the server either.
     */
    boolean isSound() {
        Matcher parts = SOUND_URL.matcher(url);
        return parts.matches()
                && (parts.group("port") == null
                        || Integer.parseInt(parts.group("port")) <= HIGHEST_PORT)
                && (certificate.isEmpty() || certificate.matches("[0-9a-f]{64}"));
    }

    /** Whether hosts can load the archive there now. */
    public boolean has(String sha256) {
        return online && archives.held().containsKey(sha256);
    }
}
