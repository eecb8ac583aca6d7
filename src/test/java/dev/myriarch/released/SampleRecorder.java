package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.proto.ComponentDetails;
import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Records what a release's {@code myrctl tap --save} writes for the records of a fake host. */
record SampleRecorder(Build build, PollingHosts hosts, Path work) {
    static final String HOST = "lab-1";

    private static final String RECORDS =
            """
            {"resourceLogs": [{
              "resource": {"attributes": [{"key": "service.name", "value": {"stringValue": "shop"}}]},
              "scopeLogs": [{"scope": {"name": "orders"}, "logRecords": [
                {"timeUnixNano": "1700000000000000000", "severityText": "INFO", "body": {"stringValue": "order placed in Zürich"},
                 "traceId": "5b8efff798038103d269b633813fc60c", "attributes": [{"key": "items", "value": {"intValue": "3"}}]},
                {"severityText": "WARN", "body": {"stringValue": "login failed with password=test1234"}}]}]}]}
            """;

    static Path recordingOf(Release release) {
        return release.directory().resolve("sample");
    }

    void record(Path recording) throws IOException {
        ServerProcess server = hosts.server();
        PollingAgent agent = hosts.agent(HOST);
        agent.state()
                .getAvailableComponentsBuilder()
                .setHash(ByteString.copyFromUtf8("test"))
                .putComponents("receivers", components("otlp"))
                .putComponents("processors", components("batch", "filter", "resource"))
                .putComponents("connectors", components("forward"))
                .putComponents("exporters", components("otlp_grpc", "otlp_http"));
        agent.poll(server, hosts.value(HOST));
        // A copy, because the sample would be a new revision of the server's repository.
        ServerRecording.write(
                work.resolve("gitops/objects.yaml"),
                Files.readString(work.resolve(ServerProcess.OBJECTS)));
        ServerRecording.write(
                work.resolve("gitops/samples/agents/lab.yaml"),
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: SampleAgent
                metadata: {name: lab}
                spec: {attributes: {site.type: lab}}
                """);
        Map<String, String> access =
                Map.of(
                        "MYRCTL_SERVER",
                        server.url().toString(),
                        "MYRCTL_TOKEN",
                        ServerFiles.ADMIN_TOKEN);
        try (ProcessUnderTest tap =
                build.start(
                        work,
                        access,
                        Build.MYRCTL,
                        "tap",
                        HOST,
                        "--yes",
                        "--max-records=2",
                        "--save=saved")) {
            hosts.await(
                    () -> "the tap starts",
                    () -> {
                        assertThat(tap.process().isAlive()).as("%s", tap.errors()).isTrue();
                        return agent.config().contains("myriarch_tap");
                    });
            String credential = agent.config().replaceFirst("(?s).*Bearer ([\\w-]{43}).*", "$1");
            assertThat(
                            server.post("/otlp/temporary-change/v1/logs", credential, RECORDS)
                                    .statusCode())
                    .isEqualTo(200);
            hosts.await(
                    () -> "the tap ends",
                    () -> !tap.process().isAlive() && !agent.config().contains("myriarch_tap"));
            assertThat(tap.awaitEnd(Build.TIMEOUT)).as("%s", tap.errors()).isZero();
        }
        HostFiles.save(
                work.resolve("gitops/samples/tests"),
                List.of("saved.yaml", "saved.json"),
                recording);
    }

    private static ComponentDetails components(String... types) {
        ComponentDetails.Builder kind = ComponentDetails.newBuilder();
        for (String type : types) {
            kind.putSubComponentMap(type, ComponentDetails.getDefaultInstance());
        }
        return kind.build();
    }
}
