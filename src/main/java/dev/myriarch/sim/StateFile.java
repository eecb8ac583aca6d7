package dev.myriarch.sim;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.lib.json.JsonLimits;
import dev.myriarch.lib.proto.RemoteConfigStatuses;
import dev.myriarch.sim.agent.RemoteConfig;
import dev.myriarch.sim.agent.SupervisorStorage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/**
 * What supervisors remember from one run to the next, as real ones do in their storage folders; one
 * file for all hosts. Hosts with the same configuration share it.
 */
final class StateFile {
    private static final System.Logger LOG = System.getLogger("dev.myriarch.sim");
    private static final HexFormat HEX = HexFormat.of();
    private static final JsonLimits LIMITS = new JsonLimits(1 << 30, 10, Integer.MAX_VALUE, 20);

    private final Path path;

    StateFile(Path path) {
        this.path = path;
    }

    /** By instance UID; nothing when there is no file, or none that can be read. */
    Map<UUID, SupervisorStorage> read() {
        if (!Files.exists(path)) {
            return Map.of();
        }
        try {
            return decode(Json.read(Files.readAllBytes(path), LIMITS));
        } catch (IOException | JsonException | IllegalArgumentException unusable) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the simulated hosts are starting fresh: {0} cannot be read",
                    path);
            return Map.of();
        }
    }

    private static Map<UUID, SupervisorStorage> decode(Value root) {
        Map<String, RemoteConfig> configs = new HashMap<>();
        root.at("configurations")
                .entriesOrEmpty()
                .forEach((hash, body) ->
                        configs.put(
                                hash,
                                new RemoteConfig(
                                        ByteString.copyFrom(HEX.parseHex(hash)), text(body))));
        Map<UUID, SupervisorStorage> memories = new HashMap<>();
        root.at("hosts")
                .entriesOrEmpty()
                .forEach((uid, host) -> {
                    RemoteConfig config = configs.get(text(host, "configuration"));
                    if (config != null) {
                        memories.put(
                                UUID.fromString(uid),
                                new SupervisorStorage(
                                        config,
                                        RemoteConfigStatuses.valueOf(text(host, "status")),
                                        text(host, "error"),
                                        text(host, "version")));
                    }
                });
        return memories;
    }

    private static String text(Value host, String key) {
        return host instanceof Value.Mapping(Map<String, Value> entries)
                ? text(entries.getOrDefault(key, Value.ofNull()))
                : "";
    }

    private static String text(Value value) {
        return value instanceof Value.Text(String text) ? text : "";
    }

    /** Replaces the file in one step. */
    void write(Map<UUID, SupervisorStorage> memories) throws IOException {
        Map<String, Value> configs = new LinkedHashMap<>();
        Map<String, Value> hosts = new LinkedHashMap<>();
        memories.forEach((uid, memory) -> {
            String hash = HEX.formatHex(memory.config().hash().toByteArray());
            configs.put(hash, Value.of(memory.config().body()));
            hosts.put(
                    uid.toString(),
                    Value.ofTexts(
                            Map.of(
                                    "configuration",
                                    hash,
                                    "status",
                                    memory.status().name(),
                                    "error",
                                    memory.error(),
                                    "version",
                                    memory.version())));
        });
        Value all =
                new Value.Mapping(
                        Map.of(
                                "configurations",
                                new Value.Mapping(configs),
                                "hosts",
                                new Value.Mapping(hosts)));
        Path folder = path.toAbsolutePath().getParent();
        Files.createDirectories(folder);
        // A temporary file is readable for its owner only: configurations may hold secrets.
        Path part = Files.createTempFile(folder, path.getFileName().toString(), ".part");
        Files.write(part, Json.write(all).getBytes(StandardCharsets.UTF_8));
        Files.move(part, path, StandardCopyOption.ATOMIC_MOVE);
    }
}
