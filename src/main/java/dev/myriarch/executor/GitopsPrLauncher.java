package dev.myriarch.executor;

import dev.myriarch.audit.AuditAction;
import dev.myriarch.audit.AuditLog;
import dev.myriarch.base.SemanticVersion;
import dev.myriarch.base.Value;
import dev.myriarch.domain.AgentId;
import dev.myriarch.executor.MergeRequest.State;
import dev.myriarch.gitops.Executor.GitopsPr;
import dev.myriarch.rollout.EngineEvent.Answer;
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
    private static final String BACK = "-rollback";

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
        String version = version(order.version());
        Map<AgentId, Answer> answers = new HashMap<>();
        Map<AgentId, String> files = new HashMap<>();
        Map<String, Integer> attempts = new TreeMap<>();
        Set<String> reported = new HashSet<>();
        FilesOfTargets paths = new FilesOfTargets(settings.declared().path(), order);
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
                        byFile.getOrDefault(
                                file, new Answer.Failed("nothing was said of " + file))));
        return answers;
    }

    private Map<String, Answer> ask(
            Batch.Order order,
            String version,
            Map<String, Integer> attempts,
            Set<String> reported) {
        MergeRound round =
                new MergeRound(
                        settings,
                        forge,
                        new Records(order.rollout()),
                        wanted(order, version),
                        clock.instant());
        Answer rest;
        try {
            round.run(attempts, reported);
            return round.answers();
        } catch (ForgeBusyException e) {
            rest = new Answer.Merging(e.text(), e.until(), false);
        } catch (LaunchException e) {
            rest = new Answer.Failed(e.text());
        }
        Map<String, Answer> answers = new HashMap<>(round.answers());
        for (String file : attempts.keySet()) {
            answers.putIfAbsent(file, rest);
        }
        return answers;
    }

    private static MergeRound.Wanted wanted(Batch.Order order, String version) {
        return new MergeRound.Wanted(
                "%swave-%d%s"
                        .formatted(
                                branches(order.rollout()),
                                order.wave(),
                                order.isBack() ? BACK : ""),
                version,
                "%s the collectors of fleet %s to %s"
                        .formatted(order.isBack() ? "Take back" : "Update", order.fleet(), version),
                """
                Rollout %s, wave %d. Merge this to let the collectors change; the rollout goes on by itself \
                when they report the version. Close it if they must not.\
                """
                        .formatted(order.rollout(), order.wave()));
    }

    /** What the names of all branches of a rollout begin with. */
    private static String branches(UUID rollout) {
        return "myriarch/rollout-%s/".formatted(rollout);
    }

    /** The version to roll back to was reported by the collector, so it is untrusted text. */
    private static String version(String text) {
        String version = plain(text);
        if (!ImageTag.canBe(version)) {
            throw new LaunchException(
                    "the version \"%s\" cannot be the tag of an image".formatted(text));
        }
        return version;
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
            for (String branch : forge.branches(branches(rollout))) {
                if (!isBack || !branch.contains(BACK)) {
                    forge.find(branch)
                            .filter(request -> request.state() == State.OPEN)
                            .ifPresent(request -> close(rollout, request));
                    forge.deleteBranch(branch);
                }
            }
        } catch (ForgeBusyException e) {
            throw new LaunchException(e.text(), e);
        }
    }

    private void close(UUID rollout, MergeRequest request) {
        forge.close(request, "The rollout does not need this any more.");
        new Records(rollout).closed(request);
    }

    /** Writes down what became of requests. */
    private final class Records implements MergeRound.RequestLog {
        private final UUID rollout;

        Records(UUID rollout) {
            this.rollout = rollout;
        }

        @Override
        public void opened(MergeRequest request) {
            record(AuditAction.OPEN_CHANGE_REQUEST, request);
        }

        @Override
        public void merged(MergeRequest request) {
            record(AuditAction.MERGE_CHANGE_REQUEST, request);
        }

        @Override
        public void closed(MergeRequest request) {
            record(AuditAction.CLOSE_CHANGE_REQUEST, request);
        }

        private void record(AuditAction action, MergeRequest request) {
            audit.record(
                    action.event(
                            clock.instant(),
                            "system",
                            rollout.toString(),
                            true,
                            Value.ofTexts(
                                    Map.of("url", request.url(), "branch", request.branch()))));
        }
    }
}
