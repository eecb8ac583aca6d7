package dev.myriarch.delivery.executor;

import dev.myriarch.delivery.rollout.decision.EngineEvent.Answer;
import dev.myriarch.fleet.gitops.model.Executor.Webhook;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.WebhookSignature;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.outbound.HttpCall;
import dev.myriarch.lib.outbound.OutboundResponse;
import dev.myriarch.platform.domain.AgentId;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Sends signed requests with the agents to update. Whatever answers with a status of success has
 * taken them over; it may say of single agents that they cannot be updated.
 */
final class WebhookLauncher implements Launcher {
    private static final int LEAST_KEY_BYTES = 32;
    private static final long MOST_BYTES = 1024 * 1024;

    private final Webhook webhook;
    private final RetryingCaller caller;
    private final Secret secret;
    private final InstantSource clock;

    /**
     * @param secret for the signature
     * @throws LaunchException when the secret is too short to sign with
     */
    WebhookLauncher(Webhook webhook, RetryingCaller caller, Secret secret, InstantSource clock) {
        this.webhook = webhook;
        this.caller = caller;
        this.secret = secret;
        this.clock = clock;
        if (secret.reveal().getBytes(StandardCharsets.UTF_8).length < LEAST_KEY_BYTES) {
            throw new LaunchException(
                    "the webhook secret is shorter than %d bytes".formatted(LEAST_KEY_BYTES));
        }
    }

    @Override
    public int batchSize() {
        return webhook.batchSize();
    }

    @Override
    public Map<AgentId, Answer> start(Batch batch) throws InterruptedException {
        OutboundResponse reply = send(Payload.UPDATE, batch);
        Map<AgentId, Answer> answers = new HashMap<>();
        Answer taken = new Answer.Started(batch.id(Payload.UPDATE).toString());
        batch.updates().forEach(each -> answers.put(each.agent(), taken));
        refused(reply)
                .forEach((agent, message) ->
                        answers.computeIfPresent(agent, (_, _) -> new Answer.Failed(message)));
        return answers;
    }

    @Override
    public void cancel(Batch batch, Map<AgentId, String> references) throws InterruptedException {
        send(Payload.CANCEL, batch);
    }

    /** An answer of success. */
    private OutboundResponse send(String event, Batch batch) throws InterruptedException {
        URI address = URI.create(webhook.url());
        String delivery = batch.id(event).toString();
        byte[] body = Json.write(Payload.of(event, batch)).getBytes(StandardCharsets.UTF_8);
        OutboundResponse reply =
                caller.call(address, limit -> request(address, delivery, body, limit));
        if (!ExecutorResponses.isSuccess(reply)) {
            throw new LaunchException(
                    "%s rejected the request with status %d"
                            .formatted(address.getHost(), reply.status()));
        }
        if (reply.header("Content-Type")
                .filter(type -> type.toLowerCase(Locale.ROOT).startsWith("text/html"))
                .isPresent()) {
            throw new LaunchException(
                    "%s returned a web page, so the URL does not point to a webhook receiver"
                            .formatted(address.getHost()));
        }
        return reply;
    }

    private HttpCall request(URI address, String delivery, byte[] body, Duration limit) {
        String time = String.valueOf(clock.instant().getEpochSecond());
        // Git may write a name in another case, and each header is sent once.
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(webhook.headers());
        headers.put("Content-Type", "application/json");
        headers.put(WebhookSignature.DELIVERY, delivery);
        headers.put(WebhookSignature.TIMESTAMP, time);
        headers.put(WebhookSignature.SIGNATURE, WebhookSignature.of(secret, time, body));
        return new HttpCall(
                webhook.method(),
                address,
                headers,
                body,
                new HttpCall.Limits(limit, MOST_BYTES, 0));
    }

    /** Agents of which a receiver says at once that it cannot update them. */
    private static Map<AgentId, String> refused(OutboundResponse reply) {
        Map<AgentId, String> refused = new HashMap<>();
        for (Value each : ExecutorResponses.list(ExecutorResponses.fields(reply), "failed")) {
            Map<String, Value> fields = each.entriesOrEmpty();
            AgentId.parse(ExecutorResponses.text(fields, "agentId"))
                    .ifPresent(agent -> refused.put(agent, message(fields)));
        }
        return refused;
    }

    private static String message(Map<String, Value> fields) {
        return Optional.of(ExecutorResponses.text(fields, "message"))
                .filter(text -> !text.isBlank())
                .map(text -> Ellipsis.prefix(text, 500))
                .orElse("the receiver cannot update this host");
    }
}
