package dev.myriarch.app.setup;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.settings.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The directory with a server's settings and secrets.
 *
 * @param isForUnit whether systemd passes the secrets to the server as credentials
 */
public record SettingsDirectory(Path root, boolean isForUnit) {
    static final Path OF_UNIT = Path.of("/etc/myriarch");

    static final String CREDENTIALS_DIRECTORY = "/run/credentials/myriarchd.service";

    private static final String SECRETS = "secrets/";
    static final String CREDENTIALS = CREDENTIALS_DIRECTORY + "/secrets_";

    public static SettingsDirectory at(Path directory) {
        Path root = directory.toAbsolutePath().normalize();
        return new SettingsDirectory(root, root.equals(OF_UNIT));
    }

    /** The directory of a settings file. */
    public static SettingsDirectory of(Path settings) {
        return at(settings.toAbsolutePath().resolveSibling("."));
    }

    Path secrets() {
        return root.resolve(SECRETS);
    }

    Path path(SetupFile file) {
        return root.resolve(file.path());
    }

    boolean has(SetupFile file) {
        return Files.exists(path(file), LinkOption.NOFOLLOW_LINKS);
    }

    Secret read(SetupFile file) {
        return new SecretFile(file.path(), path(file)).read();
    }

    /** Where the running server finds the file. */
    String serverPath(SetupFile file) {
        return isForUnit && file.path().startsWith(SECRETS)
                ? CREDENTIALS + file.path().substring(SECRETS.length())
                : path(file).toString();
    }

    /** Replaces the paths of credentials, which exist only while the service runs. */
    public String withStoredPaths(String settings) {
        return settings.replace(CREDENTIALS, root + "/" + SECRETS);
    }

    void requireUsable() {
        Path existing = Files.exists(root) ? root : Objects.requireNonNull(root.getParent());
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw new StartupException(
                    "cannot write to %s: run this as root, or pass another --dir"
                            .formatted(existing));
        }
        requireForOthers(existing, PosixFilePermission.OTHERS_EXECUTE, "o+x");
    }

    /** Fails if one of the files exists with other content. */
    void requireNoConflict(Map<SetupFile, Secret> files) {
        files.forEach((file, content) -> {
            if (has(file) && !read(file).matches(content.reveal().strip())) {
                throw new StartupException(
                        "%s exists with other content, and init overwrites nothing: move it away, or use its value"
                                .formatted(path(file)));
            }
            requireReadableByService(file);
        });
    }

    void requireReadableByService(SetupFile file) {
        if (file.isPublic() && has(file)) {
            requireForOthers(path(file), PosixFilePermission.OTHERS_READ, "o+r");
        }
    }

    private void requireForOthers(Path path, PosixFilePermission permission, String mode) {
        try {
            if (isForUnit && !Files.getPosixFilePermissions(path).contains(permission)) {
                throw new StartupException(
                        "the service's user has no access to %s: run chmod %s %s"
                                .formatted(path, mode, path));
            }
        } catch (IOException e) {
            throw new StartupException("cannot read the mode of %s: %s".formatted(path, e), e);
        }
    }

    /** Creates the files that are missing, or none if there is a conflict. */
    void create(Map<SetupFile, Secret> files) {
        requireNoConflict(files);
        new TreeMap<>(files)
                .forEach((file, content) -> {
                    if (!has(file)) {
                        write(file, content, false);
                    }
                });
    }

    /** Replaces a link itself, not its target. */
    void replace(SetupFile file, Secret content) {
        write(file, content, true);
    }

    /** The file appears complete and with its final mode, whatever the umask is. */
    private void write(SetupFile file, Secret content, boolean replace) {
        try {
            createDirectory(root, "rwxr-xr-x");
            createDirectory(secrets(), "rwx------");
            Path part =
                    Files.createTempFile(
                            Objects.requireNonNull(path(file).getParent()), "init", ".part");
            try {
                Files.writeString(
                        part,
                        content.reveal().strip() + "\n",
                        StandardOpenOption.WRITE,
                        StandardOpenOption.SYNC);
                Files.setPosixFilePermissions(
                        part,
                        PosixFilePermissions.fromString(
                                file.isPublic() ? "rw-r--r--" : "rw-------"));
                if (replace) {
                    Files.setOwner(
                            part,
                            Files.getOwner(
                                    has(file) ? path(file) : secrets(), LinkOption.NOFOLLOW_LINKS));
                    Files.move(part, path(file), StandardCopyOption.ATOMIC_MOVE);
                } else {
                    // Unlike a rename, a link fails if another process has just created the file.
                    Files.createLink(path(file), part);
                }
            } finally {
                Files.deleteIfExists(part);
            }
        } catch (IOException e) {
            throw new StartupException("cannot write %s: %s".formatted(path(file), e), e);
        }
    }

    private static void createDirectory(Path directory, String mode) throws IOException {
        if (!Files.isDirectory(directory)) {
            Set<PosixFilePermission> permissions = PosixFilePermissions.fromString(mode);
            Files.createDirectory(directory, PosixFilePermissions.asFileAttribute(permissions));
            Files.setPosixFilePermissions(directory, permissions);
        }
    }
}
