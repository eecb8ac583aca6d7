package dev.myriarch.lib.settings;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.SecretText;
import dev.myriarch.lib.base.TextException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A file with a secret, named by a setting.
 *
 * @param setting path of the setting, for messages
 */
public record SecretFile(String setting, Path file) {

    /**
     * Reads the secret; see {@link SecretText}.
     *
     * @throws ConfigException if the file cannot be read, is empty or larger than 64 KiB
     */
    public Secret read() {
        try (InputStream in = Files.newInputStream(file)) {
            Secret secret = SecretText.read(in);
            if (secret.reveal().isEmpty()) {
                throw failure("the file %s is empty".formatted(file));
            }
            return secret;
        } catch (TextException e) {
            throw failure("the file %s, %s".formatted(file, e.located()));
        } catch (NoSuchFileException e) {
            throw failure("the file %s does not exist".formatted(file));
        } catch (AccessDeniedException e) {
            throw failure("the file %s cannot be read: permission denied".formatted(file));
        } catch (IOException e) {
            throw failure("the file %s cannot be read: %s".formatted(file, e.getMessage()));
        }
    }

    /** As {@link #read}, for a secret that is sent as a bearer token. */
    public Secret readToken() {
        try {
            return SecretText.requireToken(read());
        } catch (TextException e) {
            throw failure("the file %s, %s".formatted(file, e.located()));
        }
    }

    private ConfigException failure(String message) {
        return new ConfigException(List.of(new Problem(setting, Optional.empty(), message)));
    }
}
