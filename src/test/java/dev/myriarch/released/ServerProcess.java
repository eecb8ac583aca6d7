package dev.myriarch.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.cluster.pg.DatabaseClock;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code myriarchd serve} of one build, in a directory with {@link ServerFiles}. */
final class ServerProcess implements AutoCloseable {
    static final String MAIN = "dev.myriarch.app.Myriarchd";
    static final String REPOSITORY = "repository";
    static final String OBJECTS = REPOSITORY + "/objects.yaml";

    private final HttpClient client = HttpClient.newHttpClient();
    private final ProcessUnderTest process;
    private final Path directory;
    private final InstantSource clock;

    private ServerProcess(ProcessUnderTest process, Path directory, InstantSource clock) {
        this.process = process;
        this.directory = directory;
        this.clock = clock;
    }

    /** Does not wait; {@link #awaitReady()} does. */
    static ServerProcess start(Build build, Path directory, TestDatabase database) {
        InstantSource clock = new DatabaseClock(database.database());
        return new ServerProcess(
                build.start(directory, MAIN, "serve", "--config", ServerFiles.SETTINGS),
                directory,
                clock);
    }

    void awaitReady() {
        await("the server is ready", () -> get("/readyz").statusCode() == 200);
    }

    /** The time of the database, which is the server's. */
    Instant now() {
        return clock.instant();
    }

    ApiClient api() {
        return api(ServerFiles.ADMIN_TOKEN);
    }

    ApiClient api(String token) {
        return new ApiClient(url(), token);
    }

    HttpResponse<byte[]> get(String path) {
        return send(path, ServerFiles.ADMIN_TOKEN, HttpRequest.newBuilder());
    }

    void download(String path, Path file) throws IOException {
        HttpResponse<byte[]> response = get(path);
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        ServerRecording.write(file, new String(response.body(), UTF_8));
    }

    HttpResponse<byte[]> post(String path, String token, String body) {
        return send(
                path,
                token,
                HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    HttpResponse<byte[]> send(String path, String token, HttpRequest.Builder request) {
        request.uri(url().resolve(path))
                .timeout(Build.TIMEOUT)
                .header("Authorization", "Bearer " + token)
                // Keeps the aliases of 0.7.0 out of its recording.
                .header("Prefer", "deprecated-fields=omit");
        try {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        } catch (IOException e) {
            throw new AssertionError("no response to " + path + "; log: " + process.errors(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /** Replaces a text in the repository, and waits until the server has applied the revision. */
    void commit(String text, String replacement) throws IOException {
        commit(OBJECTS, text, replacement);
    }

    void commit(String file, String text, String replacement) throws IOException {
        String objects = Files.readString(directory.resolve(file)).replace(text, replacement);
        long before = appliedSyncs();
        Path next = Files.writeString(directory.resolve("next"), objects);
        Files.move(next, directory.resolve(file), StandardCopyOption.ATOMIC_MOVE);
        await("the revision is applied", () -> appliedSyncs() > before);
    }

    long appliedSyncs() {
        return items("/gitops/syncs").stream()
                .filter(sync -> ApiClient.text(sync, "result").equals("applied"))
                .count();
    }

    List<Value> items(String path) {
        return api().get(path).at("items").elementsOrEmpty();
    }

    Value newestRollout(String fleet) {
        return api().get(
                        "/rollouts/"
                                + ApiClient.text(
                                        items("/rollouts?limit=1&fleet=" + fleet).getFirst(),
                                        "id"));
    }

    /** Lets the agents poll, and approves the last wave, until the fleet's rollout has finished. */
    Value completeRollout(String fleet, Iterable<PollingAgent> agents, String token) {
        approve(
                awaitRollout(fleet, "waiting_approval", agents, token),
                ServerRecording.WAVE_WITH_APPROVAL);
        return awaitRollout(fleet, "completed", agents, token);
    }

    /** Returns the status of the response. */
    int act(Value rollout, String action, String body) {
        return api().post(
                        "/rollouts/%s/actions/%s".formatted(ApiClient.text(rollout, "id"), action),
                        body);
    }

    /** Lets the agents poll until the newest rollout of the fleet has this status. */
    Value awaitRollout(String fleet, String status, Iterable<PollingAgent> agents, String token) {
        String newest = "/rollouts?limit=1&fleet=" + fleet;
        await(
                () -> "the rollout of %s is %s; %s".formatted(fleet, status, describe(fleet)),
                () -> {
                    agents.forEach(agent -> agent.poll(this, token));
                    return ApiClient.text(api().get(newest), "items.0.status").equals(status);
                });
        return items(newest).getFirst();
    }

    /** Short, because the summary of a failed check cuts the message. */
    private String describe(String fleet) {
        Value rollout = newestRollout(fleet);
        return Stream.concat(
                        Stream.of(rollout),
                        items("/rollouts/%s/targets".formatted(ApiClient.text(rollout, "id")))
                                .stream())
                .map(each ->
                        Stream.of("status", "statusReason", "reason", "lastError", "waiting.code")
                                .map(field -> ApiClient.text(each, field))
                                .filter(text -> !text.isEmpty())
                                .collect(Collectors.joining(" ")))
                .collect(Collectors.joining(", ", "it and its targets are: ", ""));
    }

    void approve(Value rollout, int wave) {
        assertThat(act(rollout, "approve", "{\"wave\": %d}".formatted(wave))).isEqualTo(200);
    }

    void await(String what, BooleanSupplier condition) {
        await(() -> what, condition);
    }

    /** Its pause between polls keeps agents below the server's message rate limit. */
    void await(Supplier<String> what, BooleanSupplier condition) {
        Await.patiently(() -> what.get() + "; log: " + process.errors(), Build.TIMEOUT, condition);
    }

    /** Stops the server, which must have logged no error. */
    void stop() {
        process.signal("TERM");
        assertThat(process.awaitEnd(Build.TIMEOUT)).as("%s", process.errors()).isZero();
        assertThat(process.errors()).filteredOn(line -> line.contains("ERROR")).isEmpty();
    }

    List<String> log() {
        return process.errors();
    }

    URI url() {
        return URI.create("http://" + process.awaitLine("listening on: ", Build.TIMEOUT));
    }

    @Override
    public void close() {
        client.shutdownNow();
        process.close();
    }
}
