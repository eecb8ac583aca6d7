package dev.myriarch.delivery.opamp;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.myriarch.delivery.opamp.spi.OpampMetrics;
import dev.myriarch.delivery.opamp.spi.OpampPorts;
import dev.myriarch.delivery.opamp.throttle.MessageConcurrencyLimiter;
import dev.myriarch.delivery.opamp.wire.MessageCodec;
import dev.myriarch.delivery.opamp.wire.MessageMapper;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.delivery.opamp.wire.Peer;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.http.net.ClientKey;
import dev.myriarch.lib.http.net.PeerMemory;
import dev.myriarch.lib.http.server.ExchangeMemory;
import dev.myriarch.lib.http.server.ServerExchange;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.domain.AgentId;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The OpAMP path: a POST of protobuf is a poll, everything else has to be a WebSocket handshake.
 * Polls of the path below it are a {@link DryRun}. Thread-safe.
 */
final class OpampEndpoint implements HttpHandler {
    private static final String PROTOBUF = "application/x-protobuf";

    /** More than a UID, a sequence number and capabilities take. */
    private static final int MAX_HEARTBEAT_BYTES = 64;

    private final Admission admission;
    private final PollAdmission polls;
    private final OpampPorts.Web web;
    private final int maxMessageBytes;
    private final Conversations conversations;
    private final OpampMetrics metrics;
    private final ClaimReader claims;

    OpampEndpoint(
            Admission admission,
            PollAdmission polls,
            OpampPorts.Web web,
            int maxMessageBytes,
            Conversations conversations,
            OpampMetrics metrics,
            ClaimReader claims) {
        this.claims = claims;
        this.metrics = metrics;
        this.admission = admission;
        this.polls = polls;
        this.web = web;
        this.maxMessageBytes = maxMessageBytes;
        this.conversations = conversations;
    }

    /** Starts what an admitted peer may say. */
    interface Conversations {
        /** Answers the upgrade; the ticket is released when the connection is over. */
        void upgrade(HttpExchange exchange, Peer peer, Admission.Ticket ticket) throws IOException;

        /** To be closed when the poll is over. */
        CredentialWatch.Poll watch(Peer peer);

        MessageConcurrencyLimiter messageLimiter();

        ServerToAgent poll(CredentialWatch.Poll poll, AgentToServer message);

        ServerToAgent dryRun(Peer peer, AgentToServer message);
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String method = exchange.getRequestMethod();
            if (!isExactPath(exchange) && !isDryRun(exchange)) {
                PlainHttp.refuse(exchange, 404, "there is nothing below the OpAMP path");
            } else if (method.equals("POST")) {
                if (isProtobuf(exchange)) {
                    admitted(exchange, OpampTransport.HTTP);
                } else {
                    PlainHttp.refuse(exchange, 415, "POST takes " + PROTOBUF);
                }
            } else if (!method.equals("GET")) {
                exchange.getResponseHeaders().set("Allow", "GET, POST");
                PlainHttp.refuse(exchange, 405, "OpAMP takes GET with an upgrade, and POST");
            } else if (!asksForWebSocket(exchange)) {
                exchange.getResponseHeaders().set("Upgrade", "websocket");
                PlainHttp.refuse(exchange, 426, "GET requires a WebSocket upgrade");
            } else {
                admitted(exchange, OpampTransport.WEBSOCKET);
            }
        }
    }

    private void admitted(HttpExchange exchange, OpampTransport transport) throws IOException {
        var client = web.clientAddress().of(exchange);
        Optional<String> authorization =
                Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization"));
        Optional<ServerExchange> own = ServerExchange.of(exchange);
        boolean wasQueued = own.filter(ServerExchange::waitedForAdmission).isPresent();
        switch (admission.admit(
                client,
                authorization,
                () -> web.certificates().of(exchange),
                transport,
                wasQueued,
                () ->
                        own.filter(ServerExchange::isFromProxy)
                                .filter(ServerExchange::tryBorrowUpgradeSlot)
                                .isPresent())) {
            case Admission.Verdict.Refused refused -> {
                String program = exchange.getRequestHeaders().getFirst("User-Agent");
                if (refused.status() == 401
                        && authorization.isEmpty()
                        && !Brand.HEALTH_CHECK_USER_AGENT.equals(program)) {
                    admission.logMissingToken(client);
                }
                if (refused.isForCredential()
                        && authorization.isPresent()
                        && claims.read(
                                exchange, transport, authorization.get(), ClientKey.of(client))) {
                    metrics.rejected(refused.reason());
                } else {
                    refuse(exchange, refused);
                }
            }
            case Admission.Verdict.Admitted(
                            AgentAuthentication.Accepted credential,
                            Admission.Ticket ticket,
                            Optional<Instant> certificateUntil) -> {
                own.map(ServerExchange::handshakeDelay).ifPresent(admission::waitedForHandshake);
                Peer peer =
                        new Peer(credential, client.getHostAddress(), transport, certificateUntil);
                switch (transport) {
                    case WEBSOCKET -> conversations.upgrade(exchange, peer, ticket);
                    case HTTP -> {
                        try (CredentialWatch.Poll poll = conversations.watch(peer)) {
                            poll(exchange, client, poll);
                        }
                    }
                }
            }
        }
    }

    private void refuse(HttpExchange exchange, Admission.Verdict.Refused refused)
            throws IOException {
        metrics.rejected(refused.reason());
        refused.retryAfter()
                .ifPresent(wait ->
                        exchange.getResponseHeaders()
                                .set("Retry-After", String.valueOf(wait.toSeconds())));
        if (refused.status() == 401) {
            exchange.getResponseHeaders().set("WWW-Authenticate", "Bearer");
        }
        if (admission.isStopping()) {
            // Behind a TCP load balancer, only a new connection can reach another replica.
            exchange.getResponseHeaders().set("Connection", "close");
        }
        PlainHttp.refuse(exchange, refused.status(), refused.reason());
    }

    private void poll(HttpExchange exchange, InetAddress client, CredentialWatch.Poll poll)
            throws IOException {
        ExchangeMemory memory = ExchangeMemory.of(exchange);
        memory.known(PeerMemory.Kind.AGENTS);
        switch (PlainHttp.read(exchange, maxMessageBytes)) {
            case PlainHttp.Body.Refused refused -> refuse(exchange, refused);
            case PlainHttp.Body.Content(byte[] bytes) -> {
                Optional<AgentId> agent = MessageMapper.id(MessageCodec.instanceUid(bytes));
                Optional<Admission.Verdict.Refused> refusal =
                        polls.admit(client, poll.peer().credential(), agent);
                if (refusal.isPresent()) {
                    refuse(exchange, refusal.get());
                } else {
                    answer(exchange, poll, agent, bytes);
                }
            }
        }
    }

    private record Answer(int status, byte[] body) {}

    private void answer(
            HttpExchange exchange, CredentialWatch.Poll poll, Optional<AgentId> agent, byte[] bytes)
            throws IOException {
        ExchangeMemory memory = ExchangeMemory.of(exchange);
        String credential = poll.peer().credential().credential();
        boolean needsNoDatabase =
                isHeartbeat(bytes)
                        && agent.filter(id -> polls.hasSession(id, credential)).isPresent();
        Supplier<Answer> work = () -> serve(poll, bytes, isDryRun(exchange));
        Optional<Answer> answer =
                needsNoDatabase
                        ? Optional.of(work.get())
                        : conversations.messageLimiter().run(memory.shared(), bytes.length, work);
        if (answer.isPresent() && memory.hold(answer.get().body().length)) {
            ServerExchange.of(exchange).ifPresent(ServerExchange::keepAliveForPolls);
            PlainHttp.answer(exchange, answer.get().status(), PROTOBUF, answer.get().body());
        } else {
            refuse(exchange, PlainHttp.BUSY);
        }
    }

    private Answer serve(CredentialWatch.Poll poll, byte[] bytes, boolean isDryRun) {
        return switch (MessageCodec.readPlain(bytes)) {
            case MessageCodec.Decoded.Malformed(String reason) -> {
                metrics.malformed(OpampTransport.HTTP);
                yield new Answer(
                        400, ServerMessages.badRequest(ByteString.EMPTY, reason).toByteArray());
            }
            case MessageCodec.Decoded.Message(AgentToServer message) when isDryRun ->
                    new Answer(200, conversations.dryRun(poll.peer(), message).toByteArray());
            case MessageCodec.Decoded.Message(AgentToServer message) -> {
                long since = System.nanoTime();
                byte[] body = conversations.poll(poll, message).toByteArray();
                metrics.received(OpampTransport.HTTP, since);
                metrics.sent();
                yield new Answer(200, body);
            }
        };
    }

    private static boolean isHeartbeat(byte[] bytes) {
        return bytes.length <= MAX_HEARTBEAT_BYTES
                && MessageCodec.readPlain(bytes)
                        instanceof MessageCodec.Decoded.Message(AgentToServer message)
                && message.toBuilder()
                                .clearInstanceUid()
                                .clearSequenceNum()
                                .clearCapabilities()
                                .build()
                                .getSerializedSize()
                        == 0;
    }

    private static void refuse(HttpExchange exchange, PlainHttp.Body.Refused refused)
            throws IOException {
        PlainHttp.refuse(exchange, refused.status(), refused.reason());
    }

    /** A context is asked for everything below its path as well. */
    private static boolean isExactPath(HttpExchange exchange) {
        return exchange.getHttpContext().getPath().equals(exchange.getRequestURI().getRawPath());
    }

    private static boolean isDryRun(HttpExchange exchange) {
        return exchange.getRequestMethod().equals("POST")
                && (exchange.getHttpContext().getPath() + DryRun.PATH)
                        .equals(exchange.getRequestURI().getRawPath());
    }

    private static boolean isProtobuf(HttpExchange exchange) {
        String type = exchange.getRequestHeaders().getFirst("Content-Type");
        return type != null
                && type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT).equals(PROTOBUF);
    }

    private static boolean asksForWebSocket(HttpExchange exchange) {
        List<String> upgrade = exchange.getRequestHeaders().get("Upgrade");
        return upgrade != null
                && upgrade.stream()
                        .flatMap(line -> List.of(line.split(",")).stream())
                        .anyMatch(token -> token.strip().equalsIgnoreCase("websocket"));
    }

    /** Charset of the short texts that go with a refusal. */
    static byte[] text(String text) {
        return (text + "\n").getBytes(StandardCharsets.UTF_8);
    }
}
