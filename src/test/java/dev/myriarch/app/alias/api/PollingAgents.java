package dev.myriarch.app.alias.api;

import static dev.myriarch.testing.AgentMessages.attribute;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.proto.AgentConfigFile;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ComponentDetails;
import dev.myriarch.lib.proto.PackageStatus;
import dev.myriarch.lib.proto.RemoteConfigStatuses;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.AgentMessages;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.UUID;

/** Registers three Linux collectors, one with an updater, and a Windows collector over HTTP. */
final class PollingAgents {
    static final String EFFECTIVE_CONFIG = "exporters:\n  debug: {}\n";

    private static final long ACCEPTS_PACKAGES_AND_REPORTS_THEM = 0x19;

    private PollingAgents() {}

    static void register(HttpClient client, URI server, String enrollmentToken) {
        for (AgentToServer message :
                List.of(
                        collector(1, "host-a", "linux"),
                        collector(2, "host-b", "linux"),
                        collector(3, "host-c", "linux"),
                        collector(4, "host-d", "windows"),
                        updater())) {
            HttpRequest request =
                    HttpRequest.newBuilder(server.resolve("/v1/opamp"))
                            .header("Authorization", "Bearer " + enrollmentToken)
                            .header("Content-Type", "application/x-protobuf")
                            .POST(HttpRequest.BodyPublishers.ofByteArray(message.toByteArray()))
                            .build();
            assertThat(FirstReleaseScript.exchange(client, request).statusCode()).isEqualTo(200);
        }
    }

    private static AgentId id(int number) {
        return new AgentId(UUID.fromString("01900000-0000-7000-8000-00000000000" + number));
    }

    private static AgentToServer collector(int number, String host, String os) {
        AgentToServer.Builder message =
                described(AgentMessages.of(id(number), 0), "otelcol-k8s", host, os);
        message.getHealthBuilder().setHealthy(true).setStatus("StatusOK");
        message.getRemoteConfigStatusBuilder()
                .setStatus(RemoteConfigStatuses.RemoteConfigStatuses_APPLIED)
                .setLastRemoteConfigHash(ByteString.copyFrom(new byte[32]));
        message.getEffectiveConfigBuilder()
                .getConfigMapBuilder()
                .putConfigMap(
                        "",
                        AgentConfigFile.newBuilder()
                                .setContentType("text/yaml")
                                .setBody(ByteString.copyFromUtf8(EFFECTIVE_CONFIG))
                                .build());
        message.getAvailableComponentsBuilder()
                .setHash(ByteString.copyFromUtf8("components"))
                .putComponents("receivers", component("otlp"))
                .putComponents("exporters", component("debug"));
        return message.build();
    }

    private static ComponentDetails component(String type) {
        return ComponentDetails.newBuilder()
                .putSubComponentMap(type, ComponentDetails.getDefaultInstance())
                .build();
    }

    private static AgentToServer updater() {
        AgentToServer.Builder message =
                described(
                        AgentMessages.of(id(5), 0, ACCEPTS_PACKAGES_AND_REPORTS_THEM),
                        Brand.UPDATER_SERVICE_NAME,
                        "host-a",
                        "linux");
        message.getAgentDescriptionBuilder()
                .addNonIdentifyingAttributes(
                        attribute(Brand.COLLECTOR_UID_ATTRIBUTE, id(1).toString()));
        message.getPackageStatusesBuilder()
                .putPackages("", PackageStatus.newBuilder().setAgentHasVersion("0.161.0").build());
        return message.build();
    }

    private static AgentToServer.Builder described(
            AgentToServer.Builder message, String service, String host, String os) {
        message.getAgentDescriptionBuilder()
                .addIdentifyingAttributes(attribute("service.name", service))
                .addIdentifyingAttributes(attribute("service.version", "0.161.0"))
                .addNonIdentifyingAttributes(attribute("host.name", host))
                .addNonIdentifyingAttributes(attribute("os.type", os));
        return message;
    }
}
