package dev.myriarch.sim.torture;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.proto.OpAMPConnectionSettings;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.sim.torture.RawPeer.Heard;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Agents that do not listen, that are there twice, and that all come at once. */
final class ConnectionCases {
    static final List<TortureCase> ALL =
            List.of(
                    new TortureCase(
                            "slow-reader",
                            "An agent that never reads responses does not slow down others",
                            CaseSeverity.HIGH,
                            ConnectionCases::slowReader),
                    new TortureCase(
                            "clones",
                            "Two machines sharing an instance UID are detected, and one gets a new UID",
                            CaseSeverity.HIGH,
                            ConnectionCases::clones),
                    new TortureCase(
                            "partial-settings",
                            "Offered connection settings include an endpoint and a hash",
                            CaseSeverity.MEDIUM,
                            ConnectionCases::partialSettings),
                    new TortureCase(
                            "storm",
                            "When all agents connect at once, each is accepted or told when to retry",
                            CaseSeverity.HIGH,
                            ConnectionCases::storm),
                    new TortureCase(
                            "impatient-storm",
                            "Connected agents still get responses during a reconnect storm",
                            CaseSeverity.HIGH,
                            ConnectionCases::impatientStorm));

    private static final int MESSAGES = 40_000;
    private static final Duration SOON = Duration.ofSeconds(5);

    /** In a burst an agent may have to wait for its first response. */
    private static final Duration EVENTUALLY = Duration.ofMinutes(1);

    private ConnectionCases() {}

    private static CaseOutcome slowReader(ServerUnderTest server) throws IOException {
        try (RawPeer slow = server.connect();
                RawPeer neighbour = server.connect()) {
            ByteString uid = ServerUnderTest.newUid();
            slow.send(ServerUnderTest.first(uid, ServerUnderTest.newHost()).build());
            Thread sending = Thread.startVirtualThread(() -> sendOn(slow, uid));
            ByteString other = ServerUnderTest.newUid();
            neighbour.send(ServerUnderTest.first(other, ServerUnderTest.newHost()).build());
            int answered = 0;
            while (sending.isAlive() && answered < 2_000) {
                if (!(neighbour.hear(SOON) instanceof Heard.Message)) {
                    return CaseOutcome.of(false, "left another agent without an answer");
                }
                answered++;
                neighbour.send(ServerUnderTest.heartbeat(other, answered).build());
            }
            return CaseOutcome.of(true, "kept answering the other agent");
        }
    }

    private static void sendOn(RawPeer slow, ByteString uid) {
        try {
            for (int sequence = 1; sequence < MESSAGES; sequence++) {
                slow.send(ServerUnderTest.heartbeat(uid, sequence).build());
            }
        } catch (IOException droppedOrDone) {
            // The server may lose its patience, and the end of the case closes the connection.
        }
    }

    private static CaseOutcome clones(ServerUnderTest server) throws IOException {
        ByteString uid = ServerUnderTest.newUid();
        try (RawPeer one = server.connect();
                RawPeer two = server.connect()) {
            for (int sequence = 0; sequence < 10; sequence++) {
                for (RawPeer each : List.of(one, two)) {
                    String host = each == one ? "torture-original" : "torture-copy";
                    each.send(
                            sequence == 0
                                    ? ServerUnderTest.first(uid, host).build()
                                    : ServerUnderTest.heartbeat(uid, sequence).build());
                    switch (each.hear()) {
                        case Heard.Closed(int code, _) -> {
                            return CaseOutcome.of(true, "closed one connection with " + code);
                        }
                        case Heard.Silence _ -> {
                            return CaseOutcome.of(false, "did not answer");
                        }
                        case Heard.Message(ServerToAgent answer)
                                when answer.hasAgentIdentification() -> {
                            return CaseOutcome.of(true, "gave one a new instance UID");
                        }
                        case Heard.Message _ -> {
                            // Not noticed yet.
                        }
                    }
                }
            }
            return CaseOutcome.of(false, "treated both as one agent");
        }
    }

    private static CaseOutcome partialSettings(ServerUnderTest server) throws IOException {
        ByteString uid = ServerUnderTest.newUid();
        try (RawPeer peer = server.connect()) {
            peer.send(ServerUnderTest.first(uid, ServerUnderTest.newHost()).build());
            for (int sequence = 1; sequence < 4; sequence++) {
                Optional<ServerToAgent> answer = peer.answer();
                if (answer.filter(ServerToAgent::hasConnectionSettings).isPresent()) {
                    return complete(answer.get());
                }
                peer.send(ServerUnderTest.heartbeat(uid, sequence).build());
            }
            return CaseOutcome.of(true, "offers none");
        }
    }

    private static CaseOutcome complete(ServerToAgent answer) {
        OpAMPConnectionSettings settings = answer.getConnectionSettings().getOpamp();
        boolean whole =
                !answer.getConnectionSettings().getHash().isEmpty()
                        && (!answer.getConnectionSettings().hasOpamp()
                                || !settings.getDestinationEndpoint().isEmpty());
        return CaseOutcome.of(
                whole, whole ? "offers complete settings" : "leaves out endpoint or hash");
    }

    /**
     * The result of a burst of connections.
     *
     * @param lost what happened to those who were neither let in nor told when to come back
     */
    private record BurstResult(int in, int later, List<String> lost) {}

    private static CaseOutcome storm(ServerUnderTest server) {
        BurstResult burst = connectInBurst(server, 1);
        return CaseOutcome.of(
                burst.lost().isEmpty(),
                "accepted %d, told %d when to retry%s"
                        .formatted(
                                burst.in(),
                                burst.later(),
                                burst.lost().isEmpty()
                                        ? ""
                                        : ", left %d without either (%s)"
                                                .formatted(
                                                        burst.lost().size(),
                                                        burst.lost().getFirst())));
    }

    private static CaseOutcome impatientStorm(ServerUnderTest server) throws IOException {
        ByteString uid = ServerUnderTest.newUid();
        try (RawPeer inside = server.connect()) {
            inside.send(ServerUnderTest.first(uid, ServerUnderTest.newHost()).build());
            if (inside.answer().isEmpty()) {
                return CaseOutcome.of(false, "did not answer before it began");
            }
            Thread burst = Thread.startVirtualThread(() -> connectInBurst(server, 5));
            int answered = 0;
            while (burst.isAlive()) {
                answered++;
                inside.send(ServerUnderTest.heartbeat(uid, answered).build());
                if (!(inside.hear(SOON) instanceof Heard.Message)) {
                    return CaseOutcome.of(false, "left an agent without an answer");
                }
            }
            return CaseOutcome.of(true, "answered all %d messages meanwhile".formatted(answered));
        }
    }

    /**
     * Everybody connects at once, and whoever is sent away comes back without waiting.
     *
     * @param times that each tries at most
     */
    private static BurstResult connectInBurst(ServerUnderTest server, int times) {
        int in = 0;
        int later = 0;
        List<String> lost = new ArrayList<>();
        try (ExecutorService agents = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Boolean>> all = new ArrayList<>();
            for (int i = 0; i < server.burstSize(); i++) {
                all.add(agents.submit(() -> come(server, times)));
            }
            for (Future<Boolean> each : all) {
                try {
                    if (each.get()) {
                        in++;
                    } else {
                        later++;
                    }
                } catch (ExecutionException noProperAnswer) {
                    lost.add(String.valueOf(noProperAnswer.getCause()));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return new BurstResult(in, later, lost);
    }

    /** False when it was told to come later. */
    private static boolean come(ServerUnderTest server, int times) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try (RawPeer peer = RawPeer.connect(server.target())) {
                peer.send(
                        ServerUnderTest.first(ServerUnderTest.newUid(), ServerUnderTest.newHost())
                                .build());
                if (!(peer.hear(EVENTUALLY) instanceof Heard.Message)) {
                    throw new IOException("no answer");
                }
                return true;
            } catch (RawPeer.RefusedException refused) {
                if (!refused.saysWhen()) {
                    throw refused;
                }
                if (attempt == times) {
                    return false;
                }
            }
        }
    }
}
