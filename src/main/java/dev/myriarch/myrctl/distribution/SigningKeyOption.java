package dev.myriarch.myrctl.distribution;

import dev.myriarch.lib.files.AtomicFile;
import dev.myriarch.lib.files.FileDigest;
import dev.myriarch.lib.http.tls.PemFile;
import dev.myriarch.lib.http.tls.TlsFileException;
import dev.myriarch.lib.sigstore.PrivateKeySigner;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.InputFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The private key with which a command signs what it writes. */
final class SigningKeyOption {
    @Option(
            names = "--key",
            paramLabel = "PEM",
            description =
                    "Unencrypted private key, ECDSA P-256 or RSA. Without it, sign with cosign afterwards.")
    private @Nullable Path file;

    /** Reads the key now, so that a bad one ends the command before it writes. */
    Signing read(CliContext cli) {
        if (file == null) {
            return new Signing(cli, Optional.empty());
        }
        try {
            PemFile pem =
                    InputFiles.isStandardInput(file)
                            ? PemFile.read(InputFiles.named(file), cli.in())
                            : PemFile.read(cli.resolve(file));
            if (new String(pem.bytes(), StandardCharsets.ISO_8859_1)
                    .matches("(?s).*ENCRYPTED (SIGSTORE|COSIGN).*")) {
                throw CommandException.trouble(
                        "%s is encrypted by cosign; leave out --key and run the cosign command that is printed"
                                .formatted(file));
            }
            return new Signing(cli, Optional.of(new PrivateKeySigner(pem.privateKey())));
        } catch (TlsFileException e) {
            throw CommandException.trouble("--key: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw CommandException.trouble("%s: %s".formatted(file, e.getMessage()));
        }
    }

    record Signing(CliContext cli, Optional<PrivateKeySigner> signer) {
        /** Without a key, prints how to sign a file that has no signature yet. */
        void sign(Path file) throws IOException {
            Path bundle = Path.of(file + ".sigstore.json");
            if (signer.isPresent()) {
                AtomicFile.write(
                        bundle,
                        signer.get().sign(HexFormat.of().parseHex(FileDigest.sha256(file))));
            } else if (Files.notExists(bundle) && Files.notExists(Path.of(file + ".sig"))) {
                cli.err()
                        .println(
                                "not signed yet: cosign sign-blob --key cosign.key --use-signing-config=false --tlog-upload=false --bundle '%s' '%s'"
                                        .formatted(cli.shown(bundle), cli.shown(file)));
            }
        }
    }
}
