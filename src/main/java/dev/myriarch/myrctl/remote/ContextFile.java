package dev.myriarch.myrctl.remote;

import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.myrctl.remote.RemoteException.Kind;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The servers that the user signed in to, with their tokens: a JSON file that nobody else may read.
 */
public record ContextFile(Path file) {
    private static final Set<PosixFilePermission> OWNER =
            EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    /**
     * @param current name of the one that commands use; empty for none
     * @param all by name, in the order in which they were added
     */
    public record Contexts(String current, Map<String, Access> all) {
        public static final Contexts NONE = new Contexts("", Map.of());

        public Optional<Access> find(String name) {
            return Optional.ofNullable(all.get(name));
        }

        /** With this one, which is used from now on. */
        public Contexts with(String name, Access access) {
            Map<String, Access> next = new LinkedHashMap<>(all);
            next.put(name, access);
            return new Contexts(name, next);
        }

        public Contexts without(String name) {
            Map<String, Access> next = new LinkedHashMap<>(all);
            next.remove(name);
            return new Contexts(current.equals(name) ? "" : current, next);
        }
    }

    public Contexts read() {
        if (!Files.exists(file)) {
            return Contexts.NONE;
        }
        try {
            refuseOthers();
            JsonObject root = JsonObject.readStored(Files.readString(file), "the contexts file");
            Map<String, Access> all = new LinkedHashMap<>();
            for (JsonObject each : root.objects("contexts")) {
                all.put(
                        each.text("name"),
                        new Access(
                                URI.create(each.text("server")),
                                new Secret(each.text("token")),
                                each.optionalText("caFile").map(Path::of)));
            }
            return new Contexts(root.text("current"), all);
        } catch (IOException | MyriarchException | IllegalArgumentException e) {
            throw trouble("cannot be read", e);
        }
    }

    /** Refuses a file that other users can access, as ssh does with keys. */
    private void refuseOthers() throws IOException {
        if (!isPosix()) {
            return;
        }
        Set<PosixFilePermission> more = EnumSet.copyOf(Files.getPosixFilePermissions(file));
        more.removeAll(OWNER);
        if (!more.isEmpty()) {
            throw new RemoteException(
                    Kind.TROUBLE,
                    "other users can access %s, which holds tokens: chmod 600 it, or sign in again"
                            .formatted(file));
        }
    }

    public void write(Contexts contexts) {
        try {
            Path folder = file.toAbsolutePath().getParent();
            Files.createDirectories(folder);
            Path next =
                    isPosix()
                            ? Files.createTempFile(
                                    folder,
                                    "contexts",
                                    ".tmp",
                                    PosixFilePermissions.asFileAttribute(OWNER))
                            : Files.createTempFile(folder, "contexts", ".tmp");
            try {
                Files.writeString(next, Json.write(value(contexts)) + "\n");
                Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);
            } finally {
                Files.deleteIfExists(next);
            }
        } catch (IOException e) {
            throw trouble("cannot be written", e);
        }
    }

    private boolean isPosix() {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static Value value(Contexts contexts) {
        Map<String, Value> root = new LinkedHashMap<>();
        root.put("current", Value.of(contexts.current()));
        root.put(
                "contexts",
                new Value.Sequence(
                        contexts.all().entrySet().stream()
                                .map(each -> value(each.getKey(), each.getValue()))
                                .toList()));
        return new Value.Mapping(root);
    }

    private static Value value(String name, Access access) {
        Map<String, Value> entry = new LinkedHashMap<>();
        entry.put("name", Value.of(name));
        entry.put("server", Value.of(access.server().toString()));
        entry.put("token", Value.of(access.token().reveal()));
        access.caFile().ifPresent(path -> entry.put("caFile", Value.of(path.toString())));
        return new Value.Mapping(entry);
    }

    private RemoteException trouble(String what, Exception e) {
        return new RemoteException(Kind.TROUBLE, "%s %s: %s".formatted(file, what, e.getMessage()));
    }
}
