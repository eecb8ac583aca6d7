package dev.myriarch.fleet.gitops.git;

import dev.myriarch.lib.base.SecretText;
import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.base.TextException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.List;
import org.apache.sshd.client.config.hosts.KnownHostEntry;
import org.apache.sshd.common.util.security.SecurityUtils;

/**
 * Reads the deploy key and the known_hosts file in any encoding of {@link TextDecoder}. An
 * exception has a message for the user and no cause, because a parser's message may quote the key.
 */
public final class SshFiles {
    private SshFiles() {}

    public static Iterable<KeyPair> keys(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] text = SecretText.read(in).reveal().getBytes(StandardCharsets.UTF_8);
            Iterable<KeyPair> keys =
                    SecurityUtils.loadKeyPairIdentities(
                            null, file::toString, new ByteArrayInputStream(text), null);
            if (keys == null) {
                throw new IOException("no key");
            }
            return keys;
        } catch (TextException e) {
            throw new IOException("%s, %s".formatted(file, e.located()), e);
        } catch (IOException | GeneralSecurityException | RuntimeException _) {
            throw new IOException(
                    ("%s is not a readable SSH private key without a passphrase; remove a passphrase with"
                                    + " ssh-keygen -p -f FILE, or convert a PuTTY key with puttygen OLD -O private-openssh -o NEW")
                            .formatted(file));
        }
    }

    public static List<KnownHostEntry> knownHosts(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return KnownHostEntry.readKnownHostEntries(TextDecoder.reader(in), true);
        } catch (TextException e) {
            throw new IOException("%s, %s".formatted(file, e.located()), e);
        } catch (IOException | IllegalArgumentException _) {
            throw new IOException("%s is not a valid known_hosts file".formatted(file));
        }
    }
}
