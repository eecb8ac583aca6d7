package dev.myriarch.myrctl.edit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.myrctl.Myrctl;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A process of {@code myrctl edit} with a real collector, and the requests of its page. */
public record RunningEditor(ProcessUnderTest process, URI url, HttpClient client)
        implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(2);

    /** A starter repository that also reads log files. */
    static void starter(Path folder) {
        for (String line :
                List.of(
                        "init .",
                        "add log-files --blueprint linux-host --name shop --param include=/var/log/shop/*.log")) {
            CommandRun run = CommandRun.in(folder, line.split(" "));
            assertThat(run.exitCode()).as(run.transcript()).isZero();
        }
    }

    static String collector() {
        Skip.unless(
                Supervisor.folder().isPresent(),
                RunningEditor.class,
                "no real collector; build one with scripts/tools/peers and name it in MYRIARCH_TEST_PEERS");
        return Supervisor.folder().orElseThrow().resolve(Supervisor.COLLECTOR).toString();
    }

    /**
     * The program that {@code -Dedit.myrctl} names, or else the classes of the build. Those get the
     * JVM flags of the archive, and put temporary files into {@code .tmp} in the folder.
     */
    private static List<String> myrctl(Path folder) throws IOException {
        String packaged = System.getProperty("edit.myrctl", "");
        if (!packaged.isEmpty()) {
            return List.of(packaged);
        }
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx1g",
                "-XX:+UseSerialGC",
                "-XX:+UseCompactObjectHeaders",
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + Files.createDirectories(folder.resolve(".tmp")),
                "-cp",
                System.getProperty("java.class.path"),
                Myrctl.class.getName());
    }

    public static RunningEditor start(
            Path folder, String collector, Map<String, String> environment, String... options)
            throws IOException {
        List<String> command = new ArrayList<>(myrctl(folder));
        command.addAll(
                List.of(
                        "edit",
                        "--dir",
                        folder.resolve("gitops").toString(),
                        "--collector",
                        collector));
        command.addAll(List.of(options));
        Map<String, String> variables =
                new HashMap<>(
                        Map.of(
                                "MYRCTL_SERVER",
                                "",
                                "MYRCTL_CONTEXTS",
                                folder.resolve("no-contexts.json").toString()));
        variables.putAll(environment);
        ProcessUnderTest process =
                ProcessUnderTest.start(command, Path.of("").toAbsolutePath(), variables);
        return new RunningEditor(
                process,
                URI.create("http:" + process.awaitLine("http:", LIMIT)),
                HttpClient.newHttpClient());
    }

    public Value get(String path) {
        return answer(send(request(path)).join(), 200);
    }

    /**
     * @param fields names and values in turn
     */
    public Value post(String path, String... fields) {
        return post(path, object(fields), 200);
    }

    Value post(String path, Value body, int status) {
        return answer(begin(path, body).join(), status);
    }

    CompletableFuture<HttpResponse<String>> begin(String path, Value body) {
        return send(request(path).POST(HttpRequest.BodyPublishers.ofString(Json.write(body))));
    }

    Value add(String entry, Value values) {
        return post(
                "operations",
                new Value.Mapping(
                        Map.of(
                                "type",
                                Value.of("add"),
                                "entry",
                                Value.of(entry),
                                "values",
                                values)),
                200);
    }

    static Value object(String... fields) {
        Map<String, String> texts = new HashMap<>();
        for (int index = 0; index < fields.length; index += 2) {
            texts.put(fields[index], fields[index + 1]);
        }
        return Value.ofTexts(texts);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(url.resolve("/api/" + path))
                .timeout(LIMIT)
                .header("Authorization", url.getFragment().replace("token=", "Bearer "));
    }

    private CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private Value answer(HttpResponse<String> response, int status) {
        assertThat(response.statusCode())
                .as("%s %s", response.body(), process.errors())
                .isEqualTo(status);
        return Json.read(response.body());
    }

    @Override
    public void close() {
        client.shutdownNow();
        process.close();
    }
}
