package dev.myriarch.sim.torture;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.proto.AgentConfigMap;
import dev.myriarch.lib.proto.EffectiveConfig;
import dev.myriarch.lib.proto.RemoteConfigStatus;
import dev.myriarch.lib.proto.RemoteConfigStatuses;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.lib.proto.ServerToAgentFlags;
import dev.myriarch.sim.torture.RawPeer.Heard;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Cases that test how a server keeps and recovers the state of agents. */
final class StateCases {
    static final List<TortureCase> ALL =
            List.of(
                    new TortureCase(
                            "lost-state",
                            "An unknown agent that sends only a sequence number is asked for its full state",
                            CaseSeverity.HIGH,
                            StateCases::lostState),
                    new TortureCase(
                            "sequence-gap",
                            "A gap in the sequence numbers makes it ask for the full state",
                            CaseSeverity.MEDIUM,
                            StateCases::sequenceGap),
                    new TortureCase(
                            "two-uids",
                            "A second instance UID on a connection is treated as a separate agent, or refused",
                            CaseSeverity.HIGH,
                            StateCases::twoUids),
                    new TortureCase(
                            "failed-again",
                            "A configuration that an agent reported as failed is not offered to it again and again",
                            CaseSeverity.HIGH,
                            StateCases::failedAgain),
                    new TortureCase(
                            "stale-applying",
                            "An agent that is still applying another configuration is offered the one that it should have",
                            CaseSeverity.MEDIUM,
                            StateCases::staleApplying),
                    new TortureCase(
                            "empty-map",
                            "An effective configuration with no files is accepted",
                            CaseSeverity.LOW,
                            StateCases::emptyMap));

    private StateCases() {}

    private static boolean asksForAll(ServerToAgent answer) {
        return (answer.getFlags() & ServerToAgentFlags.ServerToAgentFlags_ReportFullState_VALUE)
                != 0;
    }

    private static CaseOutcome asked(Optional<ServerToAgent> answer) {
        return answer.map(message ->
                        CaseOutcome.of(
                                asksForAll(message),
                                asksForAll(message)
                                        ? "asked for the full state"
                                        : "answered as if it knew everything"))
                .orElse(CaseOutcome.of(false, "did not answer"));
    }

    private static CaseOutcome lostState(ServerUnderTest server) throws IOException {
        try (RawPeer peer = server.connect()) {
            peer.send(ServerUnderTest.heartbeat(ServerUnderTest.newUid(), 8).build());
            return asked(peer.answer());
        }
    }

    private static CaseOutcome sequenceGap(ServerUnderTest server) throws IOException {
        ByteString uid = ServerUnderTest.newUid();
        try (RawPeer peer = server.connect()) {
            peer.send(ServerUnderTest.first(uid, ServerUnderTest.newHost()).build());
            if (peer.answer().isEmpty()) {
                return CaseOutcome.of(false, "did not answer the first message");
            }
            peer.send(ServerUnderTest.heartbeat(uid, 7).build());
            return asked(peer.answer());
        }
    }

    private static CaseOutcome twoUids(ServerUnderTest server) throws IOException {
        ByteString second = ServerUnderTest.newUid();
        try (RawPeer peer = server.connect()) {
            peer.send(
                    ServerUnderTest.first(ServerUnderTest.newUid(), ServerUnderTest.newHost())
                            .build());
            if (peer.answer().isEmpty()) {
                return CaseOutcome.of(false, "did not answer the first one");
            }
            peer.send(ServerUnderTest.first(second, ServerUnderTest.newHost()).build());
            return switch (peer.hear()) {
                case Heard.Closed(int code, _) ->
                        CaseOutcome.of(code != 1006, "closed the connection with " + code);
                case Heard.Silence _ -> CaseOutcome.of(false, "did not answer the second one");
                case Heard.Message(ServerToAgent answer) when answer.hasErrorResponse() ->
                        CaseOutcome.of(true, "refused the second one");
                case Heard.Message(ServerToAgent answer) -> {
                    boolean own = answer.getInstanceUid().equals(second);
                    yield CaseOutcome.of(
                            own, own ? "answered both" : "mistook the second one for the first");
                }
            };
        }
    }

    private static CaseOutcome failedAgain(ServerUnderTest server) throws IOException {
        ByteString uid = ServerUnderTest.newUid();
        ByteString hash;
        RemoteConfigStatus failed;
        int sequence = 4;
        try (RawPeer peer = server.connect()) {
            Optional<ServerToAgent> offer = ServerUnderTest.offer(peer, uid);
            if (offer.filter(ServerToAgent::hasRemoteConfig).isEmpty()) {
                return CaseOutcome.skipped("offers no configuration");
            }
            hash = offer.get().getRemoteConfig().getConfigHash();
            failed = status(hash, RemoteConfigStatuses.RemoteConfigStatuses_FAILED);
            peer.send(
                    ServerUnderTest.heartbeat(uid, sequence++)
                            .setRemoteConfigStatus(failed)
                            .build());
            for (int i = 0; i < 5; i++) {
                if (peer.answer().filter(answer -> offers(answer, hash)).isPresent()) {
                    return CaseOutcome.of(false, "offered it again at once");
                }
                peer.send(ServerUnderTest.heartbeat(uid, sequence++).build());
            }
        }
        try (RawPeer peer = server.connect()) {
            peer.send(ServerUnderTest.first(uid, "torture").setRemoteConfigStatus(failed).build());
            boolean again = peer.answer().filter(answer -> offers(answer, hash)).isPresent();
            return CaseOutcome.of(
                    !again, again ? "offered it again on the next connection" : "left it alone");
        }
    }

    private static RemoteConfigStatus status(ByteString hash, RemoteConfigStatuses status) {
        return RemoteConfigStatus.newBuilder()
                .setLastRemoteConfigHash(hash)
                .setStatus(status)
                .setErrorMessage("it does not start")
                .build();
    }

    private static boolean offers(ServerToAgent answer, ByteString hash) {
        return answer.hasRemoteConfig() && answer.getRemoteConfig().getConfigHash().equals(hash);
    }

    private static CaseOutcome staleApplying(ServerUnderTest server) throws IOException {
        try (RawPeer peer = server.connect()) {
            if (ServerUnderTest.offer(peer, ServerUnderTest.newUid())
                    .filter(ServerToAgent::hasRemoteConfig)
                    .isEmpty()) {
                return CaseOutcome.skipped("offers no configuration");
            }
        }
        ByteString uid = ServerUnderTest.newUid();
        RemoteConfigStatus stale =
                status(
                        ByteString.copyFromUtf8("a hash of long ago"),
                        RemoteConfigStatuses.RemoteConfigStatuses_APPLYING);
        try (RawPeer peer = server.connect()) {
            peer.send(
                    ServerUnderTest.first(uid, ServerUnderTest.newHost())
                            .setRemoteConfigStatus(stale)
                            .build());
            for (int sequence = 1; sequence < 4; sequence++) {
                if (peer.answer().filter(ServerToAgent::hasRemoteConfig).isPresent()) {
                    return CaseOutcome.of(true, "offered the right one");
                }
                peer.send(ServerUnderTest.heartbeat(uid, sequence).build());
            }
            return CaseOutcome.of(false, "waits for the other one");
        }
    }

    private static CaseOutcome emptyMap(ServerUnderTest server) throws IOException {
        try (RawPeer peer = server.connect()) {
            peer.send(
                    ServerUnderTest.first(ServerUnderTest.newUid(), ServerUnderTest.newHost())
                            .setEffectiveConfig(
                                    EffectiveConfig.newBuilder()
                                            .setConfigMap(AgentConfigMap.getDefaultInstance()))
                            .build());
            return ResponseChecks.ordinary(peer.hear());
        }
    }
}
