package dev.myriarch.myrctl.verify;

import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.base.TextException;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.InputFiles;
import dev.myriarch.platform.evidence.EvidenceException;
import dev.myriarch.platform.evidence.VerificationKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The file of {@code --key}. */
final class KeyFile {
    static final String DESCRIPTION =
            "File with the server's public keys, saved beforehand from"
                    + " /.well-known/myriarch-signing-key.pem.";

    private KeyFile() {}

    static List<VerificationKey> read(CliContext cli, Path file) {
        try {
            return VerificationKey.readAll(TextDecoder.decode(InputFiles.readAll(cli, file)));
        } catch (EvidenceException e) {
            throw CommandException.trouble("%s: %s".formatted(file, e.getMessage()));
        } catch (TextException e) {
            throw CommandException.trouble("%s, %s".formatted(file, e.located()));
        } catch (IOException e) {
            throw CommandException.trouble("cannot read %s: %s".formatted(file, e));
        }
    }
}
