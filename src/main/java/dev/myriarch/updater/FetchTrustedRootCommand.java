package dev.myriarch.updater;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.files.AtomicFile;
import dev.myriarch.lib.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs where there is a network, for hosts and servers that have none. */
@Command(
        name = "fetch-trusted-root",
        description = {
            "Fetches Sigstore's current keys into a file for offline machines.",
            "If verification fails, the file is left unchanged."
        },
        mixinStandardHelpOptions = true)
final class FetchTrustedRootCommand implements Callable<Integer> {
    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "By default trusted_root.json.")
    private Path output = Path.of("trusted_root.json");

    @Option(
            names = "--tuf-cache",
            paramLabel = "DIR",
            description = "Caches metadata, so that later runs reject anything older.")
    private @Nullable Path cache;

    @Mixin private final TufOptions tuf = new TufOptions();

    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        Path folder = cache == null ? Files.createTempDirectory("myriarch-tuf") : cache;
        try {
            byte[] root = tuf.repository(folder).fetch(InstantSource.system().instant());
            AtomicFile.write(output, root);
            Objects.requireNonNull(spec)
                    .commandLine()
                    .getOut()
                    .println(Sha256.hex(root) + "  " + output);
            return 0;
        } finally {
            if (cache == null) {
                FileTrees.delete(folder);
            }
        }
    }
}
