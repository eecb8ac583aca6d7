package dev.myriarch.updater;

import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.lib.sigstore.TufRepository;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How a command gets to the repository in which a Sigstore publishes its keys. */
final class TufOptions {
    @Option(
            names = "--tuf-url",
            paramLabel = "URL",
            description = "A mirror or private Sigstore repository; defaults to the public one.")
    private @Nullable URI url;

    @Option(
            names = "--tuf-root",
            paramLabel = "FILE",
            description = "The private Sigstore's root.json, from a source you trust.")
    private @Nullable Path firstRoot;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "CAs to trust in addition to the system's.")
    private @Nullable Path caFile;

    @Option(
            names = "--proxy",
            paramLabel = "URL",
            description = "Proxy URL, such as http://proxy.example.com:3128.")
    private @Nullable URI proxy;

    boolean isAnyGiven() {
        return url != null || firstRoot != null || caFile != null || proxy != null;
    }

    boolean hasUrl() {
        return url != null;
    }

    TufRepository repository(Path cache) {
        return repository(url == null ? TufRepository.PUBLIC : url, cache);
    }

    TufRepository repository(URI address, Path cache) {
        return new TufRepository(
                address,
                Optional.ofNullable(firstRoot),
                Outbound.ofHost(Optional.ofNullable(caFile), Optional.ofNullable(proxy)).http(),
                cache);
    }
}
