package dev.myriarch.delivery.executor;

import dev.myriarch.delivery.rollout.decision.EngineEvent.Answer;
import dev.myriarch.fleet.gitops.model.Executor.Awx;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.outbound.OutboundResponse;
import dev.myriarch.platform.domain.AgentId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;

/**
 * Launches a job template of AWX for the hosts to update. A job without its limit would run on
 * every host of the inventory, so nothing is launched before the template is known to take one.
 */
final class AwxLauncher implements Launcher {
    private static final String REFERENCE = "awx-job:";

    /** Jobs among which one that was launched before is looked for. */
    private static final int RECENT = 25;

    /** Nothing that AWX takes for a pattern or a list. */
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,252}");

    /** Groups that every inventory has. */
    private static final Set<String> GROUPS = Set.of("all", "ungrouped");

    /** Names in one question: longer addresses are refused by servers. */
    private static final int NAMES = 20;

    private final Awx awx;
    private final AwxApi api;
    private final AwxJobs jobs;

    AwxLauncher(Awx awx, RetryingCaller caller, Secret token) {
        this.awx = awx;
        this.api = new AwxApi(awx, caller, token);
        this.jobs = new AwxJobs(api);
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
            String host = host(update);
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
                AwxApi.id(template, "inventory")
                        .orElseThrow(() ->
                                new LaunchException(
                                        "the AWX job template %d has no inventory; assign the one that contains the hosts"
                                                .formatted(awx.jobTemplateId())));
        Set<String> groups = new HashSet<>();
        for (List<String> some :
                new TreeSet<>(names).stream().gather(Gatherers.windowFixed(NAMES)).toList()) {
            OutboundResponse response =
                    api.get(
                            "inventories/%s/groups/?page_size=%d&name__in=%s"
                                    .formatted(inventory, NAMES, String.join(",", some)));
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
        Map<AgentId, String> ids = find(batch, AwxLauncher::isUsable);
        hosts.keySet().removeAll(ids.keySet());
        if (!hosts.isEmpty()) {
            String job = job(batch.of(hosts.keySet()), hosts);
            hosts.keySet().forEach(agent -> ids.put(agent, job));
        }
        return ids;
    }

    private String job(Batch batch, Map<AgentId, String> hosts) throws InterruptedException {
        OutboundResponse response;
        try {
            response = launch(batch, hosts);
        } catch (LaunchException e) {
            // Perhaps only the answer was lost.
            return findOne(batch).orElseThrow(() -> e);
        }
        return ExecutorResponses.isSuccess(response)
                ? launched(response)
                : findOne(batch).orElseThrow(() -> api.rejected(response));
    }

    private Optional<String> findOne(Batch batch) throws InterruptedException {
        return find(batch, AwxLauncher::isUsable).values().stream().findFirst();
    }

    private Map<String, Value> checkedTemplate() throws InterruptedException {
        OutboundResponse response = api.get(template(""));
        if (response.status() == 404) {
            throw new LaunchException(
                    ("AWX has no job template %d under %s; check jobTemplateId, and for Automation Platform 2.5"
                                    + " and later set apiPrefix: /api/controller/v2/")
                            .formatted(awx.jobTemplateId(), awx.apiPrefix()));
        }
        Map<String, Value> template = api.fields(response);
        for (String prompt : new String[] {"ask_limit_on_launch", "ask_variables_on_launch"}) {
            if (!ExecutorResponses.flag(template, prompt)) {
                throw new LaunchException(
                        "the AWX job template %d has %s off; enable \"prompt on launch\" for limit and variables"
                                .formatted(awx.jobTemplateId(), prompt));
            }
        }
        return template;
    }

    /** Whether the job has updated its hosts, or may still do so. */
    private static boolean isUsable(Map<String, Value> job) {
        return !AwxJobs.UNSUCCESSFUL.contains(ExecutorResponses.text(job, "status"));
    }

    /** The newest job of each update that has one; variables name the updates of a job. */
    private Map<AgentId, String> find(Batch batch, Predicate<Map<String, Value>> counts)
            throws InterruptedException {
        Map<AgentId, String> found = new HashMap<>();
        if (batch.updates().isEmpty()) {
            return found;
        }
        for (Map<String, Value> job : recent()) {
            Optional<String> id = AwxApi.id(job, "id");
            if (id.isPresent() && counts.test(job)) {
                String variables = ExecutorResponses.text(job, "extra_vars");
                batch.updates().stream()
                        .filter(update -> variables.contains(batch.id(update).toString()))
                        .forEach(update -> found.putIfAbsent(update.agent(), id.get()));
            }
        }
        return found;
    }

    /** The newest first. A workflow job stands for its slices. */
    private List<Map<String, Value>> recent() throws InterruptedException {
        String query = "/?order_by=-id&page_size=" + RECENT;
        List<Map<String, Value>> recent = new ArrayList<>();
        AwxApi.results(api.fields(api.get(template("jobs" + query)))).stream()
                .filter(job -> AwxApi.number(job, "job_slice_count") <= 1)
                .forEach(recent::add);
        recent.addAll(AwxApi.results(api.fields(api.get(template("slice_workflow_jobs" + query)))));
        recent.sort(Comparator.comparingLong(job -> -AwxApi.number(job, "id")));
        return recent;
    }

    private OutboundResponse launch(Batch batch, Map<AgentId, String> hosts) {
        Map<String, Value> variables =
                new LinkedHashMap<>(
                        ExtraVariables.of(awx.extraVariables(), batch, hosts.values()).entries());
        variables.put("myriarch", Payload.of(Payload.UPDATE, batch));
        Map<String, Value> body = new LinkedHashMap<>();
        body.put("limit", Value.of(String.join(",", new TreeSet<>(hosts.values()))));
        body.put("extra_vars", new Value.Mapping(variables));
        return api.postOnce(template("launch/"), body);
    }

    /** The job, unless it would run on other hosts than it is to. */
    private String launched(OutboundResponse response) throws InterruptedException {
        Map<String, Value> job = ExecutorResponses.fields(response);
        String id =
                AwxApi.id(job, "job")
                        .or(() -> AwxApi.id(job, "workflow_job"))
                        .or(() -> AwxApi.id(job, "id"))
                        .orElseThrow(() -> new LaunchException("AWX did not return a job ID"));
        Map<String, Value> ignored =
                job.getOrDefault("ignored_fields", Value.ofNull()).entriesOrEmpty();
        if (!ignored.isEmpty()) {
            String problem = "AWX ignored " + String.join(", ", new TreeSet<>(ignored.keySet()));
            try {
                jobs.cancel(id);
            } catch (LaunchException e) {
                throw new LaunchException(problem + "; " + e.text(), e);
            }
            throw new LaunchException("%s, so its job %s was cancelled".formatted(problem, id));
        }
        return id;
    }

    /** The leader that launched a job may have died before it stored the job's id. */
    @Override
    public void cancel(Batch batch, Map<AgentId, String> references) throws InterruptedException {
        List<String> problems = new ArrayList<>();
        Map<AgentId, String> known = stored(references);
        Set<String> ids = new TreeSet<>(known.values());
        try {
            ids.addAll(find(batch.without(known.keySet()), AwxLauncher::isUsable).values());
        } catch (LaunchException e) {
            problems.add("cannot list the jobs; cancel them in AWX (%s)".formatted(e.text()));
        }
        for (String id : ids) {
            try {
                jobs.cancel(id);
            } catch (LaunchException e) {
                problems.add(e.text());
            }
        }
        if (!problems.isEmpty()) {
            throw new LaunchException(String.join("; ", problems));
        }
    }

    @Override
    public Map<AgentId, String> failures(Batch batch, Map<AgentId, String> references)
            throws InterruptedException {
        Map<AgentId, String> ids = stored(references);
        ids.putAll(find(batch.without(ids.keySet()), _ -> true));
        Map<AgentId, String> failures = new HashMap<>();
        Optional<LaunchException> problem = Optional.empty();
        for (String id : new TreeSet<>(ids.values())) {
            Map<AgentId, String> hosts = new HashMap<>();
            batch.updates().stream()
                    .filter(update -> id.equals(ids.get(update.agent())))
                    .forEach(update -> hosts.put(update.agent(), host(update)));
            try {
                Map<String, String> byHost = jobs.failures(id, hosts.values());
                hosts.forEach((agent, host) ->
                        Optional.ofNullable(byHost.get(host))
                                .ifPresent(reason -> failures.put(agent, reason)));
            } catch (LaunchException e) {
                // A job that was deleted in AWX must not hide the results of the others.
                problem = Optional.of(e);
            }
        }
        if (failures.isEmpty() && problem.isPresent()) {
            throw problem.get();
        }
        return failures;
    }

    /** The job of each agent whose reference names one. */
    private static Map<AgentId, String> stored(Map<AgentId, String> references) {
        Map<AgentId, String> ids = new HashMap<>();
        references.forEach((agent, reference) -> {
            if (reference.startsWith(REFERENCE)) {
                ids.put(agent, reference.substring(REFERENCE.length()));
            }
        });
        return ids;
    }

    private String host(Batch.Update update) {
        return update.attributes().getOrDefault(awx.limitAttribute(), "");
    }

    private String template(String path) {
        return "job_templates/%d/%s".formatted(awx.jobTemplateId(), path);
    }
}
