package dev.myriarch.app.dev;

import static dev.myriarch.testing.AgentMessages.attribute;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.lib.base.names.HostSecretNames;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.lib.proto.AgentRemoteConfig;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.KeyValue;
import dev.myriarch.lib.proto.PackageAvailable;
import dev.myriarch.lib.proto.PackageStatus;
import dev.myriarch.lib.proto.PackagesAvailable;
import dev.myriarch.lib.proto.RemoteConfigStatuses;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A fake collector and updater that poll over HTTP. It fails the test when the server lets it run a
 * configuration without one of its secrets. Not thread-safe.
 */
final class HostWithSecrets {
    private static final Pattern REFERENCE = Pattern.compile("collector-secrets/current/(\\w+)");

    final AgentId id = new AgentId(UUID.randomUUID());
    final Set<String> files = new TreeSet<>();
    String config = "";
    boolean rejectsConfigs;

    private final AgentId updaterId = new AgentId(UUID.randomUUID());
    private final AgentToServer.Builder collector = AgentMessages.of(id, 0, 0x1807);
    private final AgentToServer.Builder updater = AgentMessages.of(updaterId, 0, 0x819);
    private final HttpClient client;
    private final URI server;
    private final String token;
    private String credential;
    private Set<String> installed = Set.of();
    private boolean retains;

    /** With an updater of an earlier release. */
    HostWithSecrets(HttpClient client, URI server, String token) {
        this.client = client;
        this.server = server;
        this.token = token;
        this.credential = token;
        collector
                .getAgentDescriptionBuilder()
                .addIdentifyingAttributes(attribute("service.name", "otelcol-contrib"))
                .addNonIdentifyingAttributes(attribute("host.name", "web-1"));
        updater.getAgentDescriptionBuilder()
                .addIdentifyingAttributes(attribute("service.name", Brand.UPDATER_SERVICE_NAME))
                .addNonIdentifyingAttributes(attribute("host.name", "web-1"))
                .addNonIdentifyingAttributes(
                        attribute(Brand.COLLECTOR_UID_ATTRIBUTE, id.toString()))
                .addNonIdentifyingAttributes(attribute(HostPackage.ACCEPTED_ATTRIBUTE, "secrets"));
        collector.getHealthBuilder().setHealthy(true);
        updater.getHealthBuilder().setHealthy(true);
    }

    void install() {
        credential = token;
        credential = call("POST", "/credential?hostName=web-1").strip();
        List<String> lines = call("POST", "/host-secrets").lines().toList();
        installed =
                lines.stream()
                        .skip(1)
                        .map(line -> line.substring(0, line.indexOf(' ')))
                        .collect(Collectors.toSet());
        files.addAll(installed);
        report(PackageStatus.newBuilder().setAgentHasVersion(lines.getFirst()));
    }

    void reportDamaged(String files) {
        updater.getAgentDescriptionBuilder()
                .addNonIdentifyingAttributes(attribute(HostPackage.DAMAGED_FILES_ATTRIBUTE, files));
    }

    void reportNoSigner() {
        updater.getAgentDescriptionBuilder()
                .addNonIdentifyingAttributes(attribute(HostPackage.NO_SIGNER_ATTRIBUTE, "true"));
    }

    void upgradeUpdater() {
        retains = true;
        updater.getAgentDescriptionBuilder()
                .addNonIdentifyingAttributes(0, storedNames())
                .addNonIdentifyingAttributes(attribute(HostSecretNames.RETAINS_ATTRIBUTE, "true"));
    }

    private KeyValue storedNames() {
        return attribute(HostSecretNames.STORED_ATTRIBUTE, String.join(",", files));
    }

    void poll() {
        exchange(collector)
                .filter(ServerToAgent::hasRemoteConfig)
                .ifPresent(response -> apply(response.getRemoteConfig()));
        exchange(updater)
                .filter(ServerToAgent::hasPackagesAvailable)
                .ifPresent(response -> update(response.getPackagesAvailable()));
        if (!retains) {
            files.retainAll(installed);
        } else if (!files.equals(installed)) {
            JsonObject required =
                    JsonObject.readStored(
                            call(
                                    "GET",
                                    HostSecretNames.REQUIRED_ROUTE + "?instanceUid=" + updaterId),
                            "response");
            files.removeIf(name ->
                    required.flag("known")
                            && !installed.contains(name)
                            && !required.texts("names").contains(name));
        }
        if (retains
                && !updater.getAgentDescription()
                        .getNonIdentifyingAttributes(0)
                        .equals(storedNames())) {
            updater.getAgentDescriptionBuilder().setNonIdentifyingAttributes(0, storedNames());
            ServerToAgent response =
                    Await.present(
                            "the report of the files",
                            Duration.ofMinutes(1),
                            () -> exchange(updater));
            if (response.hasPackagesAvailable()) {
                update(response.getPackagesAvailable());
            }
        }
        REFERENCE
                .matcher(config)
                .results()
                .forEach(found -> assertThat(files).contains(found.group(1)));
    }

    private void apply(AgentRemoteConfig offer) {
        collector
                .getRemoteConfigStatusBuilder()
                .setLastRemoteConfigHash(offer.getConfigHash())
                .setStatus(
                        rejectsConfigs
                                ? RemoteConfigStatuses.RemoteConfigStatuses_FAILED
                                : RemoteConfigStatuses.RemoteConfigStatuses_APPLIED);
        if (!rejectsConfigs) {
            collector.getEffectiveConfigBuilder().setConfigMap(offer.getConfig());
            config =
                    offer.getConfig()
                            .getConfigMapMap()
                            .values()
                            .iterator()
                            .next()
                            .getBody()
                            .toStringUtf8();
        }
    }

    private void update(PackagesAvailable offer) {
        PackageAvailable secrets = offer.getPackagesOrThrow("secrets");
        installed =
                JsonObject.readStored(
                                call(
                                        "POST",
                                        "/host-packages/secrets?version=%s&instanceUid=%s"
                                                .formatted(secrets.getVersion(), updaterId)),
                                "response")
                        .textMap("secrets")
                        .keySet();
        files.addAll(installed);
        updater.getPackageStatusesBuilder()
                .setServerProvidedAllPackagesHash(offer.getAllPackagesHash());
        report(
                PackageStatus.newBuilder()
                        .setServerOfferedVersion(secrets.getVersion())
                        .setServerOfferedHash(secrets.getHash())
                        .setAgentHasVersion(secrets.getVersion())
                        .setAgentHasHash(secrets.getHash()));
    }

    private void report(PackageStatus.Builder status) {
        updater.getPackageStatusesBuilder()
                .putPackages("secrets", status.setName("secrets").build());
    }

    /** Empty if it was rate limited. */
    private Optional<ServerToAgent> exchange(AgentToServer.Builder state) {
        HttpResponse<byte[]> response = send("POST", "", state.build().toByteArray());
        if (response.statusCode() == 429) {
            return Optional.empty();
        }
        assertThat(response.statusCode()).isEqualTo(200);
        state.setSequenceNum(state.getSequenceNum() + 1);
        try {
            return Optional.of(ServerToAgent.parser().parseFrom(response.body()));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private String call(String method, String route) {
        HttpResponse<byte[]> response =
                Await.present(
                        route,
                        Duration.ofMinutes(1),
                        () ->
                                Optional.of(send(method, route, new byte[0]))
                                        .filter(each -> each.statusCode() != 429));
        String body = new String(response.body(), UTF_8);
        assertThat(response.statusCode()).as(body).isBetween(200, 201);
        return body;
    }

    private HttpResponse<byte[]> send(String method, String route, byte[] body) {
        return client.sendAsync(
                        HttpRequest.newBuilder(server.resolve("/v1/opamp" + route))
                                .timeout(Duration.ofMinutes(1))
                                .header("Authorization", "Bearer " + credential)
                                .header("Content-Type", "application/x-protobuf")
                                .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                                .build(),
                        HttpResponse.BodyHandlers.ofByteArray())
                .join();
    }
}
