package dev.myriarch.fleet.agent.drift;

import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.EffectiveConfig;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** The real collector without a supervisor, to see what it makes of a configuration. */
public record TestCollector(Path binary, Path directory) {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(?:env:)?(\\w+)}");

    /**
     * What the collector sent over OpAMP, and what {@code print-config} prints of the same file.
     */
    public record Run(EffectiveConfig report, String printed) {}

    public static TestCollector in(Path directory, Class<?> test) {
        Optional<Path> binary =
                Supervisor.folder()
                        .map(peers -> peers.resolve("otelcol-0.164.0"))
                        .filter(Files::isExecutable);
        Skip.unless(
                binary.isPresent(), test, "run scripts/tools/peers and set MYRIARCH_TEST_PEERS");
        return new TestCollector(binary.orElseThrow(), directory);
    }

    /** Empty when the collector rejects the configuration. Starts no component. */
    public Optional<String> print(String config) {
        try {
            Process process = start(config, "print-config", "--validate");
            return exitCode(process) == 0
                    ? Optional.of(Files.readString(directory.resolve("out")))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs the collector until it reports; {@code @SERVER@} is the URL for its opamp extension. */
    public Run run(String template) throws IOException {
        CompletableFuture<EffectiveConfig> report = new CompletableFuture<>();
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    AgentToServer message = AgentToServer.parseFrom(exchange.getRequestBody());
                    if (message.getEffectiveConfig().getConfigMap().getConfigMapCount() > 0) {
                        report.complete(message.getEffectiveConfig());
                    }
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                });
        server.start();
        try {
            String config =
                    template.replace(
                            "@SERVER@", "http://127.0.0.1:" + server.getAddress().getPort());
            String printed = print(config).orElseThrow(() -> new AssertionError(errors()));
            Process process = start(config);
            try {
                var _ =
                        process.onExit()
                                .thenRun(() ->
                                        report.completeExceptionally(new AssertionError(errors())));
                return new Run(report.orTimeout(2, TimeUnit.MINUTES).join(), printed);
            } finally {
                process.destroyForcibly().onExit().join();
            }
        } finally {
            server.stop(0);
        }
    }

    private String errors() {
        try {
            return Files.readString(directory.resolve("err"));
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static int exitCode(Process process) {
        try {
            return process.onExit().orTimeout(2, TimeUnit.MINUTES).join().exitValue();
        } finally {
            process.destroyForcibly();
        }
    }

    private Process start(String config, String... arguments) throws IOException {
        Path file = Files.writeString(directory.resolve("config.yaml"), config);
        List<String> command = new ArrayList<>(List.of(binary.toString()));
        command.addAll(List.of(arguments));
        command.add("--config=" + file);
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectOutput(directory.resolve("out").toFile())
                        .redirectError(directory.resolve("err").toFile());
        builder.environment().clear();
        VARIABLE.matcher(config)
                .results()
                .forEach(name -> builder.environment().put(name.group(1), valueOf(name.group(1))));
        return builder.start();
    }

    /** A value that the setting is likely to accept. */
    private String valueOf(String variable) {
        if (variable.endsWith("PORT") || variable.endsWith("MIB")) {
            return "4096";
        }
        if (variable.endsWith("ENDPOINT") || variable.endsWith("URL")) {
            return "http://localhost:4318";
        }
        return variable.matches(".*(DIR|PATH)") ? directory.toString() : "localhost";
    }
}
