package dev.myriarch.updater.host;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.updater.install.HostService.Identity;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Starts a supervisor with a collector beside the running pair, as the account of the service. A
 * supervisor calls its server only after it has accepted its settings, started the collector and
 * heard from it. The server is a loopback port of this process, and the trial ends at that call.
 */
final class SupervisorPreflight {
    private static final System.Logger LOG = System.getLogger("dev.myriarch.updater");
    private static final String VARIABLE = "MYRIARCH_PREFLIGHT_SETTINGS";
    private static final YamlLimits LIMITS = new YamlLimits(64 << 10, 20, 10_000);
    private static final int MAX_REASON = 400;

    private final Path settings;
    private final Path script;
    private final ServiceAccount account;

    /** The programs of a supervisor and of the collector that it is to start. */
    record Pair(Path supervisor, SemanticVersion supervisorVersion, Path collector) {}

    /**
     * @param settingsDir where the installer wrote supervisor.yaml
     */
    SupervisorPreflight(Path settingsDir, Identity service) {
        this.settings = settingsDir.resolve("supervisor.yaml");
        this.script = settingsDir.resolve("supervisor-settings.sh");
        this.account = new ServiceAccount(service, ServiceAccount.findSetpriv());
    }

    /**
     * Passes on a host that allows no trial, and where the running pair fails it too. The health
     * check after the restart decides there.
     */
    void require(Pair next, Pair running) throws IOException {
        if (Files.notExists(settings) || Files.notExists(script) || !account.isAvailable()) {
            return;
        }
        Optional<String> problem = problem(next);
        if (problem.isEmpty()) {
            return;
        }
        if (problem(running).isEmpty()) {
            throw new IOException(
                    "supervisor %s did not start the collector in a trial: %s"
                            .formatted(next.supervisorVersion(), problem.get()));
        }
        LOG.log(Level.WARNING, "the running supervisor fails the trial too: {0}", problem.get());
    }

    private Optional<String> problem(Pair pair) throws IOException {
        // The updater may neither give a directory to the account nor delete its files.
        HostCommand.Result storage = account.run(List.of("mktemp", "-d"));
        if (storage.exitCode() != 0) {
            return Optional.of(lastError(storage.output()));
        }
        String directory = storage.output().strip();
        try (ServerSocket server =
                new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
            CompletableFuture<Boolean> called = new CompletableFuture<>();
            Thread.ofVirtual().name("updater-preflight").start(() -> accept(server, called));
            Value trial =
                    isolated(
                            settingsFor(pair.supervisorVersion()),
                            pair.collector(),
                            directory,
                            server.getLocalPort());
            HostCommand.Result result =
                    account.run(
                            List.of(pair.supervisor().toString(), "--config", "env:" + VARIABLE),
                            Map.of(VARIABLE, Json.write(trial)),
                            called);
            return called.isDone() ? Optional.empty() : Optional.of(lastError(result.output()));
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } finally {
            var _ = account.run(List.of("rm", "-rf", "--", directory));
        }
    }

    private static void accept(ServerSocket server, CompletableFuture<Boolean> called) {
        try (Socket _ = server.accept()) {
            called.complete(true);
        } catch (IOException closed) {
            // The supervisor ended without a call.
        }
    }

    /** By the script that the service runs at each start. */
    private Value settingsFor(SemanticVersion version) throws IOException {
        HostCommand.Result result =
                new HostCommand(
                                List.of(
                                        "/bin/sh",
                                        script.toString(),
                                        version.toString(),
                                        settings.toString()),
                                Map.of("PATH", Systemd.PATH),
                                Duration.ofMinutes(1))
                        .run();
        try {
            List<YamlNode> documents = YamlReader.read(result.output(), LIMITS);
            if (result.exitCode() != 0 || documents.isEmpty()) {
                throw new IOException(settings + " cannot be read");
            }
            return documents.getFirst().toValue();
        } catch (YamlException e) {
            throw new IOException(settings + " is not valid YAML", e);
        }
    }

    /**
     * Without the server, ports, files and pipelines of the running pair. Keys stay where they can,
     * so that the supervisor rejects those that it does not know.
     */
    private static Value isolated(Value host, Path collector, String storage, int port) {
        Value none = new Value.Sequence(List.of());
        Map<String, Value> agent = new LinkedHashMap<>(host.at("agent").entriesOrEmpty());
        agent.put("executable", Value.of(collector.toString()));
        agent.put("passthrough_logs", Value.of(true));
        // Older supervisors let the collector open port 8888, which the running one may have.
        agent.put(
                "args",
                new Value.Sequence(
                        List.of(Value.of("--set=service.telemetry.metrics.level=none"))));
        agent.replace("config_files", none);
        agent.replace("startup_fallback_configs", none);
        agent.replace("opamp_server_port", Value.of(0));
        Map<String, Value> all = new LinkedHashMap<>(host.entriesOrEmpty());
        all.keySet().removeAll(List.of("healthcheck", "telemetry", "extensions"));
        all.put("agent", new Value.Mapping(agent));
        all.put("storage", Value.ofTexts(Map.of("directory", storage)));
        all.put(
                "server",
                Value.ofTexts(Map.of("endpoint", "ws://127.0.0.1:%d/v1/opamp".formatted(port))));
        return new Value.Mapping(all);
    }

    /** The supervisor ends with its own error, after the JSON lines of its log. */
    private static String lastError(String output) {
        List<String> lines = output.lines().filter(line -> !line.isBlank()).toList();
        String fromCollector =
                lines.stream()
                        .filter(line -> line.contains("supervisor.collector"))
                        .map(line ->
                                line.replaceFirst(".*?\"msg\":\"((?:[^\"\\\\]|\\\\.)*+)\".*", "$1"))
                        .reduce((_, later) -> later)
                        .map(line -> "; the collector wrote: " + line)
                        .orElse("");
        String own =
                String.join(" ", lines.stream().filter(line -> !line.startsWith("{")).toList())
                        .replaceFirst("^[0-9/]{10} [0-9:]{8} ", "");
        String text =
                ((own.isEmpty() ? "it exited without an error" : own) + fromCollector)
                        .replaceAll("\\p{Cntrl}", " ");
        return Ellipsis.after(text, MAX_REASON);
    }
}
