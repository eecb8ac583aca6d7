package dev.myriarch.app.serverconfig;

import dev.myriarch.lib.settings.SecretFile;
import dev.myriarch.lib.settings.Section;
import java.util.Optional;

/**
 * Section {@code trust}.
 *
 * @param signingKeyFile the key that signs evidence; empty: the replicas make one and share it
 */
public record TrustConfig(Optional<SecretFile> signingKeyFile) {
    static TrustConfig decode(Section section) {
        return new TrustConfig(section.secretFile("signingKeyFile"));
    }
}
