package dev.myriarch.delivery.opamp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.AssignmentDecider;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.auth.token.AgentAuthenticator;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.FakeAgentAuthenticator;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The collector chart's fleet check depends on these texts. */
class DryRunServerTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final AgentId ID = new AgentId(new UUID(6, 1));
    private static final AgentAuthenticator EVERYBODY = FakeAgentAuthenticator.everybody("token:1");
    private static final AgentToServer DESCRIBED =
            AgentToServer.newBuilder()
                    .setInstanceUid(ByteString.copyFrom(ID.toBytes()))
                    .setAgentDescription(
                            AgentDescription.newBuilder()
                                    .addNonIdentifyingAttributes(
                                            AgentMessages.attribute("site.type", "kubernetes")))
                    .build();

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    @ParameterizedTest
    @CsvSource({
        "ASSIGNED, a fleet matches this agent",
        "UNASSIGNED, no fleet matches this agent",
        "AMBIGUOUS, several fleets of the same priority match this agent",
        ", the server has not applied a revision of its Git repository"
    })
    void answersWithTheMatchAndRegistersNoAgent(AssignmentDecider.Result result, String text)
            throws Exception {
        try (TestReplica replica = replica(EVERYBODY)) {
            replica.fleets =
                    (attributes, _) -> {
                        assertThat(attributes).containsEntry("site.type", "kubernetes");
                        return Optional.ofNullable(result);
                    };

            assertThat(text(post(replica, DESCRIBED))).isEqualTo("dry run: " + text);
            assertThat(new AgentStorePg(DATABASE.database()).find(ID)).isEmpty();
        }
    }

    @Test
    void needsADescription() throws Exception {
        try (TestReplica replica = replica(EVERYBODY)) {
            assertThat(text(post(replica, DESCRIBED.toBuilder().clearAgentDescription().build())))
                    .endsWith("needs an instance UID and an agent description");
        }
    }

    @Test
    void needsAValidToken() throws Exception {
        try (TestReplica replica =
                replica(
                        new FakeAgentAuthenticator(
                                _ -> new AgentAuthenticator.AgentAuthentication.Refused()))) {
            assertThat(post(replica, DESCRIBED).statusCode()).isEqualTo(401);
        }
    }

    private static TestReplica replica(AgentAuthenticator authenticator) throws IOException {
        return new TestReplica(
                DATABASE.database(),
                authenticator,
                new DirectBus(),
                InstantSource.system(),
                TestSettings.of("r1"));
    }

    private static HttpResponse<byte[]> post(TestReplica replica, AgentToServer message)
            throws IOException, InterruptedException {
        return replica.client.send(
                HttpRequest.newBuilder(URI.create(replica.uri("http") + "/dry-run"))
                        .header("Authorization", "Bearer some-token")
                        .header("Content-Type", "application/x-protobuf")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(message.toByteArray()))
                        .build(),
                HttpResponse.BodyHandlers.ofByteArray());
    }

    private static String text(HttpResponse<byte[]> response) throws IOException {
        return ServerToAgent.parser()
                .parseFrom(response.body())
                .getErrorResponse()
                .getErrorMessage();
    }
}
