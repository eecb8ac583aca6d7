package dev.myriarch.delivery.executor;

import dev.myriarch.delivery.rollout.decision.EngineEvent.Answer;
import dev.myriarch.fleet.gitops.model.Executor.Awx;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.outbound.HttpCall;
import dev.myriarch.lib.outbound.OutboundResponse;
import dev.myriarch.platform.domain.AgentId;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Launches a job template of AWX for the hosts to update. A job without its limit would run on
 * every host of the inventory, so nothing is launched before the template is known to take one.
 */
final class AwxLauncher implements Launcher {
    private static final String REFERENCE = "awx-job:";
    private static final long MOST_BYTES = 8 * 1024 * 1024;

    /** Jobs among which one that was launched before is looked for. */
    private static final int RECENT = 25;

    /** Nothing that AWX takes for a pattern or a list. */
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,252}");

    /** What became of jobs that changed nothing, or not all hosts. */
    private static final Set<String> ENDED = Set.of("canceled", "failed", "error");

    /** Groups that every inventory has. */
    private static final Set<String> GROUPS = Set.of("all", "ungrouped");

    /** Names in one question: longer addresses are refused by servers. */
    private static final int NAMES = 20;

    private final Awx awx;
    private final RetryingCaller caller;
    private final Secret token;

    AwxLauncher(Awx awx, RetryingCaller caller, Secret token) {
        this.awx = awx;
        this.caller = caller;
        this.token = token;
    }

    @Override
    public int batchSize() {
        return awx.batchSize();
    }

    @Override
    public Map<AgentId, Answer> start(Batch batch) throws InterruptedException {
        Map<AgentId, Answer> answers = new HashMap<>();
        Map<AgentId, String> hosts = new LinkedHashMap<>();
        for (Batch.Update update : batch.updates()) {
            String host = update.attributes().getOrDefault(awx.limitAttribute(), "");
            if (HOST.matcher(host).matches() && !GROUPS.contains(host.toLowerCase(Locale.ROOT))) {
                hosts.put(update.agent(), host);
            } else {
                answers.put(
                        update.agent(),
                        new Answer.Failed(
                                "attribute %s is not a plain host name, so it cannot be used as an AWX limit"
                                        .formatted(awx.limitAttribute())));
            }
        }
        if (!hosts.isEmpty()) {
            Set<String> groups = groups(checkedTemplate(), hosts.values());
            hosts.forEach((agent, host) -> {
                if (groups.contains(host)) {
                    answers.put(agent, new Answer.Failed(groupNotHost(host)));
                }
            });
            hosts.keySet().removeAll(answers.keySet());
        }
        if (!hosts.isEmpty()) {
            jobs(batch.of(hosts.keySet()), hosts)
                    .forEach((agent, job) ->
                            answers.put(agent, new Answer.Started(REFERENCE + job)));
        }
        return answers;
    }

    private String groupNotHost(String name) {
        return "attribute %s is %s, which is a group in the AWX inventory; the job would run on all of its hosts"
                .formatted(awx.limitAttribute(), name);
    }

    /**
     * Those names that groups of the inventory have. Agents say themselves how they are called, and
     * a limit does not tell a group from a host.
     */
    private Set<String> groups(Map<String, Value> template, Collection<String> names)
            throws InterruptedException {
        String inventory =
                id(template, "inventory")
                        .orElseThrow(() ->
                                new LaunchException(
                                        "the AWX job template %d has no inventory; assign the one that contains the hosts"
                                                .formatted(awx.jobTemplateId())));
        List<String> all = List.copyOf(new TreeSet<>(names));
        Set<String> groups = new HashSet<>();
        for (int from = 0; from < all.size(); from += NAMES) {
            List<String> some = all.subList(from, Math.min(from + NAMES, all.size()));
            OutboundResponse response =
                    ask(
                            address(
                                    "inventories/%s/groups/?page_size=%d&name__in=%s"
                                            .formatted(inventory, NAMES, String.join(",", some))));
            if (!ExecutorResponses.isSuccess(response)) {
                throw new LaunchException(
                        "cannot list the groups in AWX inventory %s (status %d); give the token's user read access to it"
                                .formatted(inventory, response.status()));
            }
            ExecutorResponses.list(ExecutorResponses.fields(response), "results")
                    .forEach(group ->
                            groups.add(ExecutorResponses.text(group.entriesOrEmpty(), "name")));
        }
        return groups;
    }

    /**
     * The job of each agent. Another leader may have launched jobs for some of them, together with
     * others, and only the rest gets a new one.
     */
    private Map<AgentId, String> jobs(Batch batch, Map<AgentId, String> hosts)
            throws InterruptedException {
        Map<AgentId, String> jobs = find(batch);
        hosts.keySet().removeAll(jobs.keySet());
        if (!hosts.isEmpty()) {
            String job = job(batch.of(hosts.keySet()), hosts);
            hosts.keySet().forEach(agent -> jobs.put(agent, job));
        }
        return jobs;
    }

    private String job(Batch batch, Map<AgentId, String> hosts) throws InterruptedException {
        OutboundResponse response;
        try {
            response = launch(batch, hosts);
        } catch (LaunchException e) {
            // Perhaps only the answer was lost.
            return find(batch).values().stream().findFirst().orElseThrow(() -> e);
        }
        return ExecutorResponses.isSuccess(response)
                ? launched(response)
                : find(batch).values().stream().findFirst().orElseThrow(() -> refused(response));
    }

    private Map<String, Value> checkedTemplate() throws InterruptedException {
        Map<String, Value> template = ExecutorResponses.fields(get(template("")));
        for (String prompt : new String[] {"ask_limit_on_launch", "ask_variables_on_launch"}) {
            if (!ExecutorResponses.flag(template, prompt)) {
                throw new LaunchException(
                        "the AWX job template %d has %s off; enable \"prompt on launch\" for limit and variables"
                                .formatted(awx.jobTemplateId(), prompt));
            }
        }
        return template;
    }

    /** The newest job of each update that has one; variables name the updates of a job. */
    private Map<AgentId, String> find(Batch batch) throws InterruptedException {
        OutboundResponse recent = get(template("jobs/?order_by=-id&page_size=" + RECENT));
        Map<AgentId, String> jobs = new HashMap<>();
        for (Value each : ExecutorResponses.list(ExecutorResponses.fields(recent), "results")) {
            Map<String, Value> job = each.entriesOrEmpty();
            Optional<String> id = id(job, "id");
            if (id.isPresent() && !ENDED.contains(ExecutorResponses.text(job, "status"))) {
                String variables = ExecutorResponses.text(job, "extra_vars");
                batch.updates().stream()
                        .filter(update -> variables.contains(batch.id(update).toString()))
                        .forEach(update -> jobs.putIfAbsent(update.agent(), id.get()));
            }
        }
        return jobs;
    }

    private OutboundResponse launch(Batch batch, Map<AgentId, String> hosts) {
        Map<String, Value> variables =
                new LinkedHashMap<>(
                        ExtraVariables.of(awx.extraVariables(), batch, hosts.values()).entries());
        variables.put("myriarch", Payload.of(Payload.UPDATE, batch));
        Map<String, Value> body = new LinkedHashMap<>();
        body.put("limit", Value.of(String.join(",", new TreeSet<>(hosts.values()))));
        body.put("extra_vars", new Value.Mapping(variables));
        return caller.once(limit -> call("POST", template("launch/"), body, limit));
    }

    /** The job, unless it would run on other hosts than it is to. */
    private String launched(OutboundResponse response) {
        Map<String, Value> job = ExecutorResponses.fields(response);
        String id =
                id(job, "job")
                        .or(() -> id(job, "id"))
                        .orElseThrow(() -> new LaunchException("AWX did not return a job ID"));
        Map<String, Value> ignored =
                job.getOrDefault("ignored_fields", Value.ofNull()).entriesOrEmpty();
        if (!ignored.isEmpty()) {
            cancel(id);
            throw new LaunchException(
                    "AWX ignored %s, so its job %s was cancelled"
                            .formatted(String.join(", ", new TreeSet<>(ignored.keySet())), id));
        }
        return id;
    }

    /** The leader that launched a job may have died before it stored the job's id. */
    @Override
    public void cancel(Batch batch, Map<AgentId, String> references) throws InterruptedException {
        Set<String> jobs = new LinkedHashSet<>();
        Set<AgentId> unnamed = new HashSet<>();
        for (Batch.Update update : batch.updates()) {
            String reference = references.getOrDefault(update.agent(), "");
            if (reference.startsWith(REFERENCE)) {
                jobs.add(reference.substring(REFERENCE.length()));
            } else {
                unnamed.add(update.agent());
            }
        }
        if (!unnamed.isEmpty()) {
            jobs.addAll(find(batch.of(unnamed)).values());
        }
        jobs.forEach(this::cancel);
    }

    /** Ignores the answer: a finished job cannot be cancelled, and need not be. */
    private void cancel(String job) {
        caller.once(limit -> call("POST", address("jobs/" + job + "/cancel/"), Map.of(), limit));
    }

    private OutboundResponse ask(URI address) throws InterruptedException {
        return caller.call(address, limit -> call("GET", address, Map.of(), limit));
    }

    private OutboundResponse get(URI address) throws InterruptedException {
        OutboundResponse response = ask(address);
        if (!ExecutorResponses.isSuccess(response)) {
            throw refused(response);
        }
        return response;
    }

    private LaunchException refused(OutboundResponse response) {
        return new LaunchException(
                "AWX refused the request with status %d".formatted(response.status()));
    }

    private URI template(String path) {
        return address("job_templates/%d/%s".formatted(awx.jobTemplateId(), path));
    }

    private URI address(String path) {
        String base = awx.url().replaceAll("/+$", "");
        String prefix = awx.apiPrefix().replaceAll("^/+|/+$", "");
        return URI.create("%s/%s/%s".formatted(base, prefix, path));
    }

    private HttpCall call(String method, URI address, Map<String, Value> body, Duration limit) {
        byte[] bytes =
                method.equals("GET")
                        ? new byte[0]
                        : Json.write(new Value.Mapping(body)).getBytes(StandardCharsets.UTF_8);
        return new HttpCall(
                method,
                address,
                Map.of(
                        "Authorization", "Bearer " + token.reveal(),
                        "Content-Type", "application/json",
                        "Accept", "application/json"),
                bytes,
                new HttpCall.Limits(limit, MOST_BYTES, 0));
    }

    private static Optional<String> id(Map<String, Value> fields, String key) {
        return fields.get(key) instanceof Value.Int(BigInteger number)
                ? Optional.of(number.toString())
                : Optional.empty();
    }
}
