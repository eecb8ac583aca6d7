package dev.myriarch.delivery.executor;

import static dev.myriarch.delivery.executor.ExecutorResponses.flag;
import static dev.myriarch.delivery.executor.ExecutorResponses.text;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.outbound.OutboundResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the results of AWX jobs, and cancels jobs. A sliced template launches a workflow job with
 * one job for each slice. Both kinds share one sequence of IDs, so an ID that is not a job is a
 * workflow job. Thread-safe.
 */
final class AwxJobs {
    /** The statuses of jobs that finished without success. */
    static final Set<String> UNSUCCESSFUL = Set.of("canceled", "failed", "error");

    /** The largest page that AWX returns by default. */
    private static final int PAGE_SIZE = 200;

    private static final int MAX_PAGES = 50;

    private final AwxApi api;

    AwxJobs(AwxApi api) {
        this.api = api;
    }

    /**
     * @throws LaunchException when the job may still be running
     */
    void cancel(String id) throws InterruptedException {
        try {
            OutboundResponse response = api.post("jobs/%s/cancel/".formatted(id));
            if (response.status() == 404) {
                response = api.post("workflow_jobs/%s/cancel/".formatted(id));
            }
            // 405: the job has finished.
            if (!ExecutorResponses.isSuccess(response) && response.status() != 405) {
                throw api.rejected(response);
            }
        } catch (LaunchException e) {
            throw new LaunchException(
                    "AWX job %s may still be running; cancel it in AWX (%s)"
                            .formatted(id, e.text()),
                    e);
        }
    }

    /** Why the job did not update each of these hosts. Empty until its results are complete. */
    Map<String, String> failures(String id, Collection<String> hosts) throws InterruptedException {
        OutboundResponse response = api.get("jobs/%s/".formatted(id));
        boolean isSliced = response.status() == 404;
        Map<String, Value> job =
                api.fields(isSliced ? api.get("workflow_jobs/%s/".formatted(id)) : response);
        if (!isFinished(job)) {
            return Map.of();
        }
        List<Map<String, Value>> parts = isSliced ? slices(id) : List.of(job);
        if (!parts.stream().allMatch(AwxJobs::hasResults)) {
            return Map.of();
        }
        Results results = new Results();
        for (Map<String, Value> part : parts) {
            results.add(part);
        }
        Map<String, String> failures = new HashMap<>();
        for (String host : hosts) {
            results.failure(job, host)
                    .ifPresent(reason -> failures.put(host, "AWX job " + id + " " + reason));
        }
        return Collections.unmodifiableMap(failures);
    }

    private static boolean isFinished(Map<String, Value> job) {
        String status = text(job, "status");
        return status.equals("successful") || UNSUCCESSFUL.contains(status);
    }

    /**
     * AWX stores events and host summaries after it has set the status, unless it failed itself.
     */
    private static boolean hasResults(Map<String, Value> job) {
        return text(job, "status").equals("error")
                || (isFinished(job) && flag(job, "event_processing_finished"));
    }

    private List<Map<String, Value>> slices(String workflow) throws InterruptedException {
        List<Map<String, Value>> slices = new ArrayList<>();
        for (Map<String, Value> node :
                all("workflow_jobs/%s/workflow_nodes/".formatted(workflow))) {
            Optional<String> job = AwxApi.id(node, "job");
            if (job.isPresent()) {
                slices.add(api.fields(api.get("jobs/%s/".formatted(job.get()))));
            }
        }
        return slices;
    }

    private List<Map<String, Value>> all(String path) throws InterruptedException {
        List<Map<String, Value>> all = new ArrayList<>();
        for (int number = 1; number <= MAX_PAGES; number++) {
            Map<String, Value> page =
                    api.fields(
                            api.get(
                                    "%s?order_by=id&page_size=%d&page=%d"
                                            .formatted(path, PAGE_SIZE, number)));
            all.addAll(AwxApi.results(page));
            if (text(page, "next").isEmpty()) {
                return all;
            }
        }
        throw new LaunchException("%s has more than %d pages".formatted(path, MAX_PAGES));
    }

    /** The results of a job, or of all its slices. Confined to one call. */
    private final class Results {
        private final Map<String, Map<String, Value>> summaries = new HashMap<>();
        private final Map<String, String> taskErrors = new HashMap<>();

        /** What ended a job before it reached its hosts, such as a failed project update. */
        private String cause = "";

        void add(Map<String, Value> job) throws InterruptedException {
            String path = "jobs/%d/".formatted(AwxApi.number(job, "id"));
            all(path + "job_host_summaries/")
                    .forEach(summary -> summaries.put(text(summary, "host_name"), summary));
            cause = cause.isEmpty() ? text(job, "job_explanation") : cause;
            if (UNSUCCESSFUL.contains(text(job, "status"))) {
                errorEvents(path).forEach(this::addEvent);
            }
            if (cause.isEmpty()) {
                cause = text(job, "result_traceback").strip().lines().reduce("", (_, last) -> last);
            }
        }

        /** The latest first. They only add detail, so the targets fail without them too. */
        private List<Map<String, Value>> errorEvents(String job) throws InterruptedException {
            String query =
                    "job_events/?event__in=runner_on_failed,runner_on_unreachable,error&order_by=-counter&page_size=";
            try {
                return AwxApi.results(api.fields(api.get(job + query + PAGE_SIZE)));
            } catch (LaunchException unavailable) {
                return List.of();
            }
        }

        private void addEvent(Map<String, Value> event) {
            if (text(event, "event").equals("error")) {
                cause = cause.isEmpty() ? text(event, "stdout") : cause;
            } else if (flag(event, "failed")) {
                Value result = new Value.Mapping(event).at("event_data").at("res");
                taskErrors.putIfAbsent(
                        text(event, "host_name"),
                        "task \"%s\": %s"
                                .formatted(
                                        text(event, "task"), text(result.entriesOrEmpty(), "msg")));
            }
        }

        Optional<String> failure(Map<String, Value> job, String host) {
            Map<String, Value> summary = summaries.get(host);
            if (summary == null) {
                return Optional.of(withoutSummary(job, host));
            }
            String error = taskErrors.getOrDefault(host, "");
            if (AwxApi.number(summary, "dark") > 0) {
                return Optional.of(with("could not reach " + host, error));
            }
            return flag(summary, "failed")
                    ? Optional.of(with("failed on " + host, error))
                    : Optional.empty();
        }

        private String withoutSummary(Map<String, Value> job, String host) {
            String status = text(job, "status");
            if (status.equals("canceled")) {
                return "was cancelled in AWX";
            }
            if (summaries.isEmpty() && !status.equals("successful")) {
                String explanation = text(job, "job_explanation");
                return with("failed", cause.isEmpty() ? explanation : cause);
            }
            return "did not run on %s: check that the inventory has a host of this name, and that the playbook selects it"
                    .formatted(host);
        }

        private String with(String text, String detail) {
            return detail.isBlank() ? text : text + ": " + api.quote(detail);
        }
    }
}
