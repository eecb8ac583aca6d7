package dev.myriarch.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.proto.PackageAvailable;
import dev.myriarch.lib.proto.PackageStatus;
import dev.myriarch.lib.proto.PackagesAvailable;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.testing.ApiClient;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Fake hosts that each have a credential of their own. Not thread-safe.
 *
 * @param agents collectors by host name, and updaters by host name and {@link #UPDATER}
 * @param values that a recording stores, among them each host's credential under its name
 */
record PollingHosts(
        ServerProcess server, Map<String, PollingAgent> agents, Map<String, String> values) {
    static final String UPDATER = "-updater";
    static final String ROLLOUTS = "/rollouts?includeHostPackages=true";

    /** For a new server. The recording stores the token. */
    String createEnrollmentToken() {
        server.await("the first revision is applied", () -> server.appliedSyncs() > 0);
        String token =
                ApiClient.text(
                        server.api().answer("/enrollment-tokens", "{\"name\": \"test\"}"),
                        "secret");
        values.put(ServerRecording.ENROLLMENT_TOKEN, token);
        return token;
    }

    void enroll(String host, String fleet, String enrollmentToken) {
        HttpResponse<byte[]> response =
                server.post("/v1/opamp/credential?hostName=" + host, enrollmentToken, "");
        assertThat(response.statusCode()).isEqualTo(201);
        values.put(host, new String(response.body(), UTF_8).strip());
        agents.put(host, PollingAgent.create(host, fleet, server.now()));
    }

    PollingAgent agent(String name) {
        return Objects.requireNonNull(agents.get(name), name);
    }

    String value(String key) {
        return Objects.requireNonNull(values.get(key), key);
    }

    List<String> names() {
        return agents.keySet().stream().filter(name -> !name.endsWith(UPDATER)).toList();
    }

    /** Lets all hosts poll, and apply what they are offered, until the condition holds. */
    void await(Supplier<String> what, BooleanSupplier condition) {
        server.await(
                what,
                () -> {
                    pollAll();
                    return condition.getAsBoolean();
                });
    }

    void pollAll() {
        names().forEach(this::poll);
    }

    void awaitFirstConfigs() {
        await(
                () -> "every host has a configuration",
                () -> names().stream().noneMatch(host -> agent(host).config().isEmpty()));
    }

    Value awaitRollout(String fleet, String status) {
        String newest = ROLLOUTS + "&limit=1&fleet=" + fleet;
        await(
                () ->
                        "the rollout of %s is %s: %s"
                                .formatted(fleet, status, Json.write(server.api().get(newest))),
                () -> ApiClient.text(server.api().get(newest), "items.0.status").equals(status));
        return server.items(newest).getFirst();
    }

    /** Waits until a completed rollout has given each fleet a configuration with this text. */
    void awaitConfig(String text, String... fleets) {
        for (String fleet : fleets) {
            await(() -> fleet + " runs " + text, () -> agent(fleet + "-1").config().contains(text));
            Value _ = awaitRollout(fleet, "completed");
        }
    }

    /** A new host has no stored configuration, so the server needs the files of that revision. */
    void assertNewHostsGetTheSameConfig(List<String> fleets) {
        for (String fleet : fleets) {
            enroll(fleet + "-2", fleet, value(ServerRecording.ENROLLMENT_TOKEN));
        }
        awaitFirstConfigs();
        for (String fleet : fleets) {
            assertThat(agent(fleet + "-2").config())
                    .as(fleet)
                    .isEqualTo(agent(fleet + "-1").config());
        }
    }

    private void poll(String host) {
        agent(host).poll(server, value(host));
        if (agents.containsKey(host + UPDATER)) {
            agent(host + UPDATER)
                    .exchange(server, value(host))
                    .filter(ServerToAgent::hasPackagesAvailable)
                    .ifPresent(response -> installSecrets(host, response.getPackagesAvailable()));
        }
    }

    private void installSecrets(String host, PackagesAvailable offer) {
        PackageAvailable secrets = offer.getPackagesOrThrow("secrets");
        agent(host + UPDATER)
                .state()
                .getPackageStatusesBuilder()
                .setServerProvidedAllPackagesHash(offer.getAllPackagesHash())
                .putPackages(
                        "secrets",
                        PackageStatus.newBuilder()
                                .setName("secrets")
                                .setServerOfferedVersion(secrets.getVersion())
                                .setServerOfferedHash(secrets.getHash())
                                .setAgentHasVersion(secrets.getVersion())
                                .setAgentHasHash(secrets.getHash())
                                .build());
        agent(host).startCollector(server.now());
    }
}
