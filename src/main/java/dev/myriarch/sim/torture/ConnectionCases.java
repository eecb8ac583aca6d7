package dev.myriarch.sim.torture;

import com.google.protobuf.ByteString;
import dev.myriarch.opamp.proto.OpAMPConnectionSettings;
import dev.myriarch.opamp.proto.ServerToAgent;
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
                            Severity.HIGH,
                            ConnectionCases::slowReader),
                    new TortureCase(
                            "clones",
                            "Two machines sharing an instance UID are detected, and one gets a new UID",
                            Severity.HIGH,
                            ConnectionCases::clones),
                    new TortureCase(
                            "partial-settings",
                            "Offered connection settings include an endpoint and a hash",
                            Severity.MEDIUM,
                            ConnectionCases::partialSettings),
                    new TortureCase(
                            "storm",
                            "When all agents connect at once, each is accepted or told when to retry",
                            Severity.HIGH,
                            ConnectionCases::storm),
                    new TortureCase(
                            "impatient-storm",
                            "Connected agents still get responses during a reconnect storm",
                            Severity.HIGH,
                            ConnectionCases::impatientStorm));

    private static final int MESSAGES = 40_000;
    private static final Duration SOON = Duration.ofSeconds(5);

    /** In a crowd an agent may have to wait for its first answer. */
    private static final Duration EVENTUALLY = Duration.ofMinutes(1);

    private ConnectionCases() {}

    private static Finding slowReader(Victim victim) throws IOException {
        try (RawPeer slow = victim.connect();
                RawPeer neighbour = victim.connect()) {
            ByteString uid = Victim.newUid();
            slow.send(Victim.first(uid, Victim.newHost()).build());
            Thread sending = Thread.startVirtualThread(() -> sendOn(slow, uid));
            ByteString other = Victim.newUid();
            neighbour.send(Victim.first(other, Victim.newHost()).build());
            int answered = 0;
            while (sending.isAlive() && answered < 2_000) {
                if (!(neighbour.hear(SOON) instanceof Heard.Message)) {
                    return Finding.of(false, "left another agent without an answer");
                }
                answered++;
                neighbour.send(Victim.heartbeat(other, answered).build());
            }
            return Finding.of(true, "kept answering the other agent");
        }
    }

    private static void sendOn(RawPeer slow, ByteString uid) {
        try {
            for (int sequence = 1; sequence < MESSAGES; sequence++) {
                slow.send(Victim.heartbeat(uid, sequence).build());
            }
        } catch (IOException droppedOrDone) {
            // The server may lose its patience, and the end of the case closes the connection.
        }
    }

    private static Finding clones(Victim victim) throws IOException {
        ByteString uid = Victim.newUid();
        try (RawPeer one = victim.connect();
                RawPeer two = victim.connect()) {
            for (int sequence = 0; sequence < 10; sequence++) {
                for (RawPeer each : List.of(one, two)) {
                    String host = each == one ? "torture-original" : "torture-copy";
                    each.send(
                            sequence == 0
                                    ? Victim.first(uid, host).build()
                                    : Victim.heartbeat(uid, sequence).build());
                    switch (each.hear()) {
                        case Heard.Closed(int code, _) -> {
                            return Finding.of(true, "closed one connection with " + code);
                        }
                        case Heard.Silence _ -> {
                            return Finding.of(false, "did not answer");
                        }
                        case Heard.Message(ServerToAgent answer)
                                when answer.hasAgentIdentification() -> {
                            return Finding.of(true, "gave one a new instance UID");
                        }
                        case Heard.Message _ -> {
                            // Not noticed yet.
                        }
                    }
                }
            }
            return Finding.of(false, "treated both as one agent");
        }
    }

    private static Finding partialSettings(Victim victim) throws IOException {
        ByteString uid = Victim.newUid();
        try (RawPeer peer = victim.connect()) {
            peer.send(Victim.first(uid, Victim.newHost()).build());
            for (int sequence = 1; sequence < 4; sequence++) {
                Optional<ServerToAgent> answer = peer.answer();
                if (answer.filter(ServerToAgent::hasConnectionSettings).isPresent()) {
                    return complete(answer.get());
                }
                peer.send(Victim.heartbeat(uid, sequence).build());
            }
            return Finding.of(true, "offers none");
        }
    }

    private static Finding complete(ServerToAgent answer) {
        OpAMPConnectionSettings settings = answer.getConnectionSettings().getOpamp();
        boolean whole =
                !answer.getConnectionSettings().getHash().isEmpty()
                        && (!answer.getConnectionSettings().hasOpamp()
                                || !settings.getDestinationEndpoint().isEmpty());
        return Finding.of(
                whole, whole ? "offers complete settings" : "leaves out endpoint or hash");
    }

    /**
     * What came of a crowd.
     *
     * @param lost what happened to those who were neither let in nor told when to come back
     */
    private record Crowd(int in, int later, List<String> lost) {}

    private static Finding storm(Victim victim) {
        Crowd crowd = rush(victim, 1);
        return Finding.of(
                crowd.lost().isEmpty(),
                "accepted %d, told %d when to retry%s"
                        .formatted(
                                crowd.in(),
                                crowd.later(),
                                crowd.lost().isEmpty()
                                        ? ""
                                        : ", left %d without either (%s)"
                                                .formatted(
                                                        crowd.lost().size(),
                                                        crowd.lost().getFirst())));
    }

    private static Finding impatientStorm(Victim victim) throws IOException {
        ByteString uid = Victim.newUid();
        try (RawPeer inside = victim.connect()) {
            inside.send(Victim.first(uid, Victim.newHost()).build());
            if (inside.answer().isEmpty()) {
                return Finding.of(false, "did not answer before it began");
            }
            Thread crowd = Thread.startVirtualThread(() -> rush(victim, 5));
            int answered = 0;
            while (crowd.isAlive()) {
                answered++;
                inside.send(Victim.heartbeat(uid, answered).build());
                if (!(inside.hear(SOON) instanceof Heard.Message)) {
                    return Finding.of(false, "left an agent without an answer");
                }
            }
            return Finding.of(true, "answered all %d messages meanwhile".formatted(answered));
        }
    }

    /**
     * Everybody connects at once, and whoever is sent away comes back without waiting.
     *
     * @param times that each tries at most
     */
    private static Crowd rush(Victim victim, int times) {
        int in = 0;
        int later = 0;
        List<String> lost = new ArrayList<>();
        try (ExecutorService agents = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Boolean>> all = new ArrayList<>();
            for (int i = 0; i < victim.crowd(); i++) {
                all.add(agents.submit(() -> come(victim, times)));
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
        return new Crowd(in, later, lost);
    }

    /** False when it was told to come later. */
    private static boolean come(Victim victim, int times) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try (RawPeer peer = RawPeer.connect(victim.target())) {
                peer.send(Victim.first(Victim.newUid(), Victim.newHost()).build());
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
