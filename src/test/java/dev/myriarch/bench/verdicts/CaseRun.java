package dev.myriarch.bench.verdicts;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.FindingAdvice;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Rolls out the change of one case, and compares the verdict with what arrived. Used once. */
final class CaseRun {
    private static final Duration POLL = Duration.ofSeconds(1);

    /** The fleet keeps running after the verdict, which must not change in that time. */
    private static final Duration AFTERMATH = Duration.ofSeconds(8);

    /** How long a pause has to last to count as one that does not end. */
    private static final Duration LASTING_PAUSE = Case.REPORT_INTERVAL.multipliedBy(18);

    private static final Set<String> UNDECIDED = Set.of("", "pending", "running", "rolling_back");

    private final Case change;
    private final CaseFiles files;
    private final CaseFleet fleet;
    private final FleetApi api;
    private final CaseAuthor author;
    private final Timeline timeline;
    private final Set<String> upgraded = new HashSet<>();
    private String earlier = "";
    private Optional<Value> rollout = Optional.empty();
    private List<Value> targets = List.of();

    CaseRun(Case change, CaseFiles files, CaseFleet fleet, FleetApi api, CaseAuthor author) {
        this.author = author;
        this.change = change;
        this.files = files;
        this.fleet = fleet;
        this.api = api;
        timeline = new Timeline(change.fields().at("events").textsOrEmpty());
    }

    /** Until every host runs the first configuration and delivers data. */
    void start() throws IOException, InterruptedException {
        fleet.start(files);
        await("the first configuration", this::isReady);
        earlier = api.latestRollout(change.name()).map(FleetApi::id).orElse("");
        int offline = (int) Case.number(change.fields().at("offline"), 0);
        for (int left = offline; left > 0; left--) {
            try (Host leaving = fleet.hosts.removeLast()) {
                leaving.stop();
            }
        }
    }

    private boolean isReady() {
        return fleet.all().stream()
                        .allMatch(host -> isIdle(host) || fleet.ledger.hasDelivered(host.name()))
                && api.agents(change.name()).stream()
                                .filter(each -> Case.text(each.at("configSync")).equals("in_sync"))
                                .count()
                        == fleet.hosts.size()
                && api.latestRollout(change.name())
                        .filter(each -> UNDECIDED.contains(Case.text(each.at("status"))))
                        .isEmpty();
    }

    private static boolean isIdle(Host host) {
        return host.workloads().stream().allMatch(each -> each.scale() == 0);
    }

    Outcome rollOut() throws IOException, InterruptedException {
        String declarations = "";
        if (change.isDeclaredByMyrctl()) {
            author.sample();
            Optional<String> proposed = author.propose();
            if (proposed.isEmpty()) {
                return Outcome.withoutRollout(Outcome.NOT_MERGED, "", author.result());
            }
            declarations = proposed.get().isEmpty() ? "" : "---\n" + proposed.get();
        }
        timeline.reach("start");
        pass(change.seconds("warmup"));
        fleet.all().forEach(Host::noteUsualMemory);
        Value before = api.configs(change.name());
        Instant committedAt = Instant.now();
        files.commit(files.after("change") + declarations);
        timeline.reach("commit");
        await("a verdict", this::hasVerdict);
        if (change.group() == Case.Group.CANNOT_START && isKnownRejection()) {
            // The server's own checks stop some changes before the canary, which must stop them
            // too.
            api.resume(rollout.orElseThrow());
            await("the canary's verdict", this::hasVerdict);
        }
        if (change.isGood() && change.isDeclaredByMyrctl()) {
            followAdvice();
        }
        boolean mustStayPaused = change.group() == Case.Group.EVERYDAY_BAD;
        if (mustStayPaused) {
            awaitEndOfPause();
        }
        pass(AFTERMATH);
        Instant until = Instant.now();
        pass(change.seconds("maxDelay"));
        refresh(true);
        Value recorded =
                new Value.Mapping(
                        Map.of(
                                "createdAt",
                                rollout.map(each -> each.at("createdAt")).orElse(Value.ofNull()),
                                "endedAt",
                                Value.of(Instant.now().toString()),
                                "targets",
                                new Value.Sequence(targets),
                                "before",
                                before,
                                "after",
                                api.configs(files.fleet(true)),
                                "senders",
                                Value.ofTexts(
                                        api.agents(files.senderFleet()).stream()
                                                .map(FleetApi::id)
                                                .toList())));
        return new Outcome(
                rollout.isEmpty()
                        ? "not offered"
                        : mustStayPaused && api.hasResumed(rollout.get())
                                ? Outcome.RESUMED
                                : status(),
                reason(),
                rollout.map(api::details).map(each -> lines(each.at("analysis"))).orElse(List.of()),
                fleet.hosts.size(),
                changed().stream().map(Host::name).toList(),
                harm(committedAt, until),
                recorded,
                author.result());
    }

    /** Until the rollout ends, or stays paused without new advice. */
    private void followAdvice() throws IOException, InterruptedException {
        while (isPaused() && author.result().corrections() < FindingAdvice.MAX_CORRECTIONS) {
            boolean isCorrected = author.follow(api.findings(rollout.orElseThrow()));
            awaitEndOfPause();
            if (isPaused() && !isCorrected) {
                return;
            }
            await("the next verdict", this::hasVerdict);
        }
    }

    private void awaitEndOfPause() throws IOException, InterruptedException {
        Instant end = Instant.now().plus(LASTING_PAUSE);
        await(
                "the end of the pause",
                () -> !hasVerdict() || !isPaused() || Instant.now().isAfter(end));
    }

    private boolean isPaused() {
        return status().equals("paused");
    }

    private boolean isKnownRejection() {
        return rollout.filter(each ->
                        Case.text(each.at("statusReason"))
                                .startsWith("the collector rejects the configuration"))
                .isPresent();
    }

    /** The server makes no rollout of a configuration that it knows the collectors to reject. */
    private boolean hasVerdict() {
        refresh(change.has("package") || !timeline.isOver());
        return rollout.isEmpty()
                ? api.agents(files.fleet(true), "config_error").size() == fleet.hosts.size()
                : !UNDECIDED.contains(status());
    }

    private String status() {
        return rollout.map(each -> Case.text(each.at("status"))).orElse("");
    }

    private void refresh(boolean withTargets) {
        rollout =
                api.latestRollout(files.fleet(true))
                        .filter(each -> !FleetApi.id(each).equals(earlier));
        targets = rollout.filter(_ -> withTargets).map(api::targets).orElse(targets);
        for (Value target : targets) {
            switch (Case.text(target.at("status"))) {
                case "in_progress" -> timeline.reach("canary");
                case "verifying" -> List.of("canary", "baking").forEach(timeline::reach);
                case "succeeded" -> timeline.reach("passed");
                default -> {}
            }
        }
    }

    private List<Host> changed() {
        return targets.stream()
                .filter(FleetApi::hasStarted)
                .flatMap(target ->
                        fleet.hosts.stream()
                                .filter(each ->
                                        each.name().equals(Case.text(target.at("hostname")))))
                .toList();
    }

    /** The errors of failed targets, the first pause, and the findings; empty if there are none. */
    private String reason() {
        Set<String> reasons = new LinkedHashSet<>();
        targets.stream()
                .filter(each -> Case.text(each.at("status")).equals("failed"))
                .forEach(each -> reasons.add(Case.text(each.at("lastError"))));
        rollout.map(api::details)
                .ifPresent(each -> {
                    for (Value finding : each.at("analysis").at("findings").elementsOrEmpty()) {
                        reasons.add(
                                Case.text(finding.at("code"))
                                        + " "
                                        + Case.text(finding.at("text")));
                    }
                    if (reasons.isEmpty()) {
                        api.firstPause(each).ifPresent(reasons::add);
                    }
                    if (reasons.isEmpty() && !status().equals("completed")) {
                        reasons.add(Case.text(each.at("statusReason")));
                    }
                });
        return String.join("; ", reasons);
    }

    private static List<String> lines(Value analysis) {
        List<String> lines =
                new ArrayList<>(List.of("result: " + Case.text(analysis.at("result"))));
        analysis.at("unproven").textsOrEmpty().forEach(each -> lines.add("unproven: " + each));
        analysis.at("notChecked").textsOrEmpty().forEach(each -> lines.add("not checked: " + each));
        return lines;
    }

    private Map<String, List<String>> harm(Instant committedAt, Instant until) throws IOException {
        Map<String, List<String>> harm = new LinkedHashMap<>();
        for (Host host : fleet.all()) {
            Value target =
                    targets.stream()
                            .filter(each -> Case.text(each.at("hostname")).equals(host.name()))
                            .findFirst()
                            .orElse(Value.ofNull());
            Ledger.Window window =
                    new Ledger.Window(
                            time(target, "startedAt").orElse(committedAt),
                            time(target, "verifiedAt").orElse(Instant.MAX),
                            until,
                            change.seconds("maxDelay"));
            List<String> own = new ArrayList<>(host.harm());
            own.addAll(fleet.ledger.harm(host.name(), host.sources(), window));
            if (change.has("checksLog") && host.loggedItems() > 0) {
                own.add("its records fill the collector's log");
            }
            if (!own.isEmpty()) {
                harm.put(host.name(), own);
            }
        }
        return harm;
    }

    static Optional<Instant> time(Value object, String field) {
        return Optional.of(Case.text(object.at(field)))
                .filter(text -> !text.isEmpty())
                .map(Instant::parse);
    }

    private void pass(Duration time) throws IOException, InterruptedException {
        Instant end = Instant.now().plus(time);
        await("the time to pass", () -> !Instant.now().isBefore(end));
    }

    /** Meanwhile the case's events happen, and hosts are upgraded when the rollout asks for it. */
    private void await(String what, BooleanSupplier condition)
            throws IOException, InterruptedException {
        Instant deadline = Instant.now().plus(FleetApi.LIMIT);
        while (!condition.getAsBoolean()) {
            if (Instant.now().isAfter(deadline)) {
                throw new AssertionError("timed out waiting for " + what);
            }
            for (Host host : changed()) {
                if (change.has("package") && upgraded.add(host.name())) {
                    fleet.upgrade(host);
                }
            }
            timeline.takeDue().forEach(action -> fleet.act(action, changed()));
            Thread.sleep(POLL);
        }
    }
}
