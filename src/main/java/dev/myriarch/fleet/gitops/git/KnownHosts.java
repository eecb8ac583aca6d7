package dev.myriarch.fleet.gitops.git;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.sshd.client.config.hosts.KnownHostEntry;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntryResolver;
import org.eclipse.jgit.transport.CredentialsProvider;
import org.eclipse.jgit.transport.sshd.ServerKeyDatabase;

/**
 * The keys of the Git server as the file of the settings has them, under the name of the settings:
 * JGit knows only the address. Nobody can accept another key. Confined to one fetch.
 */
final class KnownHosts implements ServerKeyDatabase {
    private static final int DEFAULT_PORT = 22;
    private static final String REVOKED = "revoked";

    private final Path file;
    private final String host;
    private final int port;
    private volatile Optional<String> refusal = Optional.empty();

    KnownHosts(Path file, String host, int port) {
        this.file = file;
        this.host = host;
        this.port = port;
    }

    Optional<String> refusal() {
        return refusal;
    }

    @Override
    public List<PublicKey> lookup(
            String connectAddress, InetSocketAddress remote, Configuration configuration) {
        return keys(false);
    }

    @Override
    public boolean accept(
            String connectAddress,
            InetSocketAddress remote,
            PublicKey serverKey,
            Configuration configuration,
            CredentialsProvider provider) {
        List<PublicKey> known = keys(false);
        boolean accepted = contains(known, serverKey) && !contains(keys(true), serverKey);
        if (!accepted) {
            String shown = KeyUtils.getFingerPrint(serverKey);
            refusal =
                    Optional.of(
                            known.isEmpty()
                                    ? "%s has no key for %s; the server presented %s. If that is correct, add it%s"
                                            .formatted(
                                                    file,
                                                    entryName(),
                                                    shown,
                                                    port == DEFAULT_PORT
                                                            ? ""
                                                            : " under that name, with the port")
                                    : ("%s presented a host key (%s) that does not match %s: the key changed, or the connection is"
                                                    + " being intercepted")
                                            .formatted(host, shown, file));
        }
        return accepted;
    }

    /** As a line of the file names this server. */
    private String entryName() {
        return port == DEFAULT_PORT ? host : "[%s]:%d".formatted(host, port);
    }

    private static boolean contains(List<PublicKey> keys, PublicKey key) {
        return keys.stream().anyMatch(known -> KeyUtils.compareKeys(known, key));
    }

    private List<PublicKey> keys(boolean revoked) {
        List<PublicKey> keys = new ArrayList<>();
        try {
            for (KnownHostEntry entry : SshFiles.knownHosts(file)) {
                String marker = String.valueOf(entry.getMarker());
                boolean wanted = revoked ? marker.equals(REVOKED) : entry.getMarker() == null;
                if (wanted && entry.isHostMatch(host, port)) {
                    PublicKey key =
                            entry.getKeyEntry()
                                    .resolvePublicKey(
                                            null, Map.of(), PublicKeyEntryResolver.IGNORING);
                    if (key != null) {
                        keys.add(key);
                    }
                }
            }
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            refusal = Optional.of("%s is not a valid known_hosts file".formatted(file));
            return List.of();
        }
        return List.copyOf(keys);
    }
}
