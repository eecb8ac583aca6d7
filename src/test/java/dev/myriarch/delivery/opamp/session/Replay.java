package dev.myriarch.delivery.opamp.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.delivery.opamp.SessionHarness;
import dev.myriarch.delivery.opamp.decision.DecisionFixtures;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.testing.Recording;
import java.util.Optional;

/** Plays recorded messages to the server, and reads what they hold. */
public final class Replay {
    /** The agent of the folder {@code websocket}. */
    public static final AgentId SUPERVISOR =
            AgentId.parse("01a22a62-1ef2-7cec-afb3-7e86113adda6").orElseThrow();

    private Replay() {}

    /** The hash that the agent says it applies, as the recording server offered it. */
    public static ConfigHash offered(String agentMessage) {
        return Recording.agent("websocket", agentMessage, agentMessage).stream()
                .map(Recording::agentMessage)
                .map(m ->
                        ConfigHash.ofBytes(
                                m.getRemoteConfigStatus().getLastRemoteConfigHash().toByteArray()))
                .findFirst()
                .orElseThrow();
    }

    /** Lets every assignment want a configuration. */
    public static void wants(SessionHarness harness, ConfigHash hash) {
        harness.rendered.put(hash, new byte[] {'a'});
        harness.desired = Optional.of(hash);
    }

    /** Plays the messages of the agent, both ends included; returns the last answer. */
    public static ServerToAgent replay(
            SessionHarness harness,
            OpampConversation conversation,
            String folder,
            String first,
            String last) {
        ServerToAgent answer = ServerToAgent.getDefaultInstance();
        for (Recording recording : Recording.agent(folder, first, last)) {
            AgentToServer message = recording.agentMessage();
            harness.clock.set(DecisionFixtures.NOW.plusMillis(recording.millis()));
            answer = SessionHarness.answer(conversation, message);
            assertThat(answer.hasErrorResponse()).as(recording.name()).isFalse();
            assertThat(answer.getInstanceUid()).isEqualTo(message.getInstanceUid());
            assertThat(answer.getCapabilities()).isEqualTo(0x1F);
        }
        return answer;
    }

    public static RemoteConfigStatus status(Agent agent) {
        return agent.reported().remoteConfig().orElseThrow().status();
    }

    static AgentId id(Recording recording) {
        ByteString uid = recording.agentMessage().getInstanceUid();
        return AgentId.ofBytes(uid.toByteArray()).orElseThrow();
    }
}
