package dev.myriarch.week;

import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Invariant 7: a recommended command restores no undone value. */
final class UndoneValueInvariant implements Invariant {
    /** These need the operator's judgement, so only a question may offer them. */
    private static final List<String> DECISIONS =
            List.of(
                    "undo",
                    "accept",
                    "promote",
                    "unpin",
                    "revert",
                    "accept_failures",
                    "accept_finding",
                    "override_freeze",
                    "override_backlog");

    private final World world;
    private final Set<FleetValue> undone = new HashSet<>();

    /** By fleet whose latest command followed the next step, the active revision at that time. */
    private final Map<FleetId, String> advisedAt = new EnumMap<>(FleetId.class);

    private int seenCommits;

    UndoneValueInvariant(World world) {
        this.world = world;
    }

    @Override
    public int id() {
        return 7;
    }

    /** A {@code git revert} undoes the values of its commit, until a commit sets them again. */
    @Override
    public void observe() {
        List<GitBranch.Entry> commits = world.git.commits();
        for (GitBranch.Entry commit : commits.subList(seenCommits, commits.size())) {
            for (FleetId fleet : FleetId.values()) {
                world.git.revertedBy(commit).ifPresent(reverted -> addValuesOf(reverted, fleet));
                world.git
                        .added(commit, fleet)
                        .forEach(value -> undone.remove(new FleetValue(fleet, value)));
            }
        }
        seenCommits = commits.size();
    }

    /** Without the older values that the commit has only uncovered. */
    private void addValuesOf(GitBranch.Entry commit, FleetId fleet) {
        world.git
                .introduced(commit, fleet)
                .forEach(value -> undone.add(new FleetValue(fleet, value)));
    }

    /**
     * A revert may take harmless commits with it. The operator wants those back, so they do not
     * count.
     */
    @Override
    public void requested(Request request) {
        FleetId fleet = request.fleet();
        advisedAt.put(fleet, request.isAdvised() ? world.git.active().sha() : "");
        Settings target = request.target(world.git).orElse(Settings.NONE);
        if (request.takesBack()) {
            world.online(fleet).stream()
                    .flatMap(host -> host.runs().faulty().stream())
                    .filter(value -> !target.has(value))
                    .forEach(value -> undone.add(new FleetValue(fleet, value)));
        }
        if (!request.isAdvised()) {
            Settings agreed =
                    request.kind() == Request.Kind.RESUME ? world.followedSettings(fleet) : target;
            undone.removeIf(each -> each.fleet() == fleet && agreed.has(each.value()));
        }
    }

    /**
     * The operator has answered truthfully, so no undone fault may return. One that a commit brings
     * back is no longer undone; invariant 10 judges that.
     */
    @Override
    public void check(World.Delivery delivery) {
        FleetId fleet = delivery.host().fleet;
        if (world.git.active().sha().equals(advisedAt.get(fleet))) {
            requireNoneUndone(
                    fleet,
                    delivery.offered().faulty().stream()
                            .filter(value -> !delivery.before().has(value))
                            .toList(),
                    "following the next step");
        } else {
            delivery.offered()
                    .valuesNotIn(delivery.before())
                    .forEach(value -> undone.remove(new FleetValue(fleet, value)));
        }
    }

    /** Tries each recommended {@code git revert} without committing it. */
    @Override
    public void check(Views views) {
        for (FleetId fleet : FleetId.values()) {
            NextStep next = views.next(fleet);
            for (NextStep.Answer answer : next.answers()) {
                Advice advice = answer.advice();
                if (next.isCommand() && DECISIONS.contains(advice.kind())) {
                    throw new Violation(
                            7,
                            "decision without a question",
                            fleet + " recommends " + advice.command());
                }
                if (advice.isGitRevert() && world.git.isPushed()) {
                    world.git.reverted(advice.commits(world.git)).reversed().stream()
                            .findFirst()
                            .ifPresent(tree -> checkTree(tree, advice, next));
                }
            }
        }
    }

    /**
     * An answer to a question may restore a harmless value, because its removal may be the mistake.
     * It may also uncover the fault of a commit that another answer reverts too.
     */
    private void checkTree(Tree tree, Advice advice, NextStep next) {
        for (FleetId fleet : FleetId.values()) {
            List<String> inOtherAnswers =
                    next.answers().stream()
                            .map(NextStep.Answer::advice)
                            .filter(other -> other.isGitRevert() && !other.equals(advice))
                            .flatMap(other -> other.commits(world.git).stream())
                            .flatMap(commit -> world.git.added(commit, fleet).stream())
                            .toList();
            requireNoneUndone(
                    fleet,
                    tree
                            .settings(fleet)
                            .valuesNotIn(world.git.head().tree().settings(fleet))
                            .stream()
                            .filter(value -> next.isCommand() || Fault.isFaulty(value))
                            .filter(value -> !inOtherAnswers.contains(value))
                            .toList(),
                    advice.command());
        }
    }

    private void requireNoneUndone(FleetId fleet, List<String> values, String cause) {
        for (String value : values) {
            if (undone.contains(new FleetValue(fleet, value))) {
                throw new Violation(
                        7,
                        "undone value returns",
                        "%s gives %s back to %s".formatted(cause, value, fleet));
            }
        }
    }
}
