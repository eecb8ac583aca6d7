package dev.myriarch.delivery.executor;

import dev.myriarch.delivery.executor.MergeRequest.State;
import dev.myriarch.delivery.rollout.decision.EngineEvent.Answer;
import dev.myriarch.fleet.gitops.model.Executor.GitopsPr;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.domain.AgentId;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Changes versions where they are declared, by requests to merge: one for each wave. The collectors
 * follow when whatever deploys the repository does.
 */
final class GitopsPrLauncher implements Launcher {
    private final GitopsPr settings;
    private final Forge forge;
    private final AuditLog audit;
    private final InstantSource clock;

    GitopsPrLauncher(GitopsPr settings, Forge forge, AuditLog audit, InstantSource clock) {
        this.settings = settings;
        this.forge = forge;
        this.audit = audit;
        this.clock = clock;
    }

    @Override
    public int batchSize() {
        return Integer.MAX_VALUE;
    }

    @Override
    public Map<AgentId, Answer> start(Batch batch) {
        Batch.Order order = batch.order();
        String version = plain(order.version());
        Map<AgentId, Answer> answers = new HashMap<>();
        Map<AgentId, String> files = new HashMap<>();
        Map<String, Integer> attempts = new TreeMap<>();
        Set<String> reported = new HashSet<>();
        VersionFileResolver paths = new VersionFileResolver(settings.declared().path(), order);
        for (Batch.Update update : batch.updates()) {
            try {
                String file = paths.of(update);
                files.put(update.agent(), file);
                attempts.merge(file, update.attempt(), Math::max);
                if (version.equals(plain(update.version()))) {
                    reported.add(file);
                }
            } catch (LaunchException e) {
                answers.put(update.agent(), new Answer.Failed(e.text()));
            }
        }
        Map<String, Answer> byFile = ask(order, version, attempts, reported);
        files.forEach((agent, file) ->
                answers.put(
                        agent,
                        byFile.getOrDefault(file, new Answer.Failed("no result for " + file))));
        return answers;
    }

    private Map<String, Answer> ask(
            Batch.Order order,
            String version,
            Map<String, Integer> attempts,
            Set<String> reported) {
        MergeRequestPass pass =
                new MergeRequestPass(
                        settings,
                        forge,
                        request -> record(order.rollout(), request),
                        wanted(order, version),
                        clock.instant());
        Answer rest;
        try {
            if (order.isBack()) {
                // First, or an update could be merged after its file was found unchanged.
                closeRequests(order.rollout(), true);
            }
            pass.run(attempts, reported);
            return pass.answers();
        } catch (ForgeBusyException e) {
            rest = new Answer.Merging(e.text(), e.until());
        } catch (LaunchException e) {
            rest = new Answer.Failed(e.text());
        }
        Map<String, Answer> answers = new HashMap<>(pass.answers());
        for (String file : attempts.keySet()) {
            answers.putIfAbsent(file, rest);
        }
        return answers;
    }

    private MergeRequestPass.Wanted wanted(Batch.Order order, String version) {
        if (!order.isBack() && !ImageTag.canBe(version)) {
            throw new LaunchException(
                    "the version \"%s\" is not a valid image tag".formatted(version));
        }
        return new MergeRequestPass.Wanted(
                new WaveBranches(order.rollout(), order.wave(), order.isBack()),
                order.isBack() ? new EarlierVersions(forge, order)::of : (_, _) -> version,
                order.isBack()
                        ? "Roll back the collectors of fleet " + order.fleet()
                        : "Update the collectors of fleet %s to %s"
                                .formatted(order.fleet(), version),
                """
                Rollout %s, wave %d. Merge this to update the collectors; the rollout continues automatically \
                once they report the version. Close it to reject the update.\
                """
                        .formatted(order.rollout(), order.wave() + 1));
    }

    private static String plain(String version) {
        return SemanticVersion.parse(version).map(SemanticVersion::toString).orElse(version);
    }

    /** Requests end with {@link #end}: others of the same file may still need them. */
    @Override
    public void cancel(Batch batch, Map<AgentId, String> references) {}

    @Override
    public void end(UUID rollout, boolean isBack, BooleanSupplier isAwaited) {
        if (isAwaited.getAsBoolean()) {
            return;
        }
        try {
            closeRequests(rollout, isBack);
        } catch (ForgeBusyException e) {
            throw new LaunchException(e.text(), e);
        }
    }

    private void closeRequests(UUID rollout, boolean keepsRollbacks) {
        for (String branch : forge.branches(WaveBranches.prefix(rollout))) {
            if (!keepsRollbacks || !WaveBranches.leadsBack(branch)) {
                forge.find(branch).ifPresent(request -> record(rollout, ended(request)));
                forge.deleteBranch(branch);
            }
        }
    }

    private MergeRequest ended(MergeRequest request) {
        if (request.state() != State.OPEN) {
            return request;
        }
        forge.close(request, "The rollout no longer needs this change.");
        return request.closed();
    }

    /**
     * No transaction spans the forge and the audit log. So each look records all that has happened
     * to a request, and the log drops what it has already.
     */
    private void record(UUID rollout, MergeRequest request) {
        record(rollout, AuditAction.OPEN_CHANGE_REQUEST, request);
        switch (request.state()) {
            case MERGED -> record(rollout, AuditAction.MERGE_CHANGE_REQUEST, request);
            case CLOSED -> record(rollout, AuditAction.CLOSE_CHANGE_REQUEST, request);
            case OPEN -> {}
        }
    }

    private void record(UUID rollout, AuditAction action, MergeRequest request) {
        audit.record(
                action.event(
                        clock.instant(),
                        "system",
                        rollout.toString(),
                        true,
                        Value.ofTexts(Map.of("url", request.url(), "branch", request.branch()))));
    }
}
