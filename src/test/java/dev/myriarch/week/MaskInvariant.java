package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Invariant 12: no healthy host loses masking until a person agrees, and none exports a secret that
 * staging already masks for it. A plan names a loss of masking, and never takes a gain for one.
 */
final class MaskInvariant implements Invariant {
    private final World world;

    /** Sources that production may run without their mask. */
    private final Set<FleetValue> releasedSources = new HashSet<>();

    /** Each with the index of the active commit at that time. */
    private final Map<Loss, Integer> agreedLosses = new HashMap<>();

    /** What each host masks, and has masked since a change succeeded on it or since it joined. */
    private final Set<Loss> established = new HashSet<>();

    private record Loss(Host host, Mask kind) {}

    MaskInvariant(World world) {
        this.world = world;
    }

    @Override
    public int id() {
        return 12;
    }

    /** A mask that Git gets only after the soak of its source does not hold that source. */
    @Override
    public void observe() {
        for (FleetId fleet : List.of(FleetId.WEB_PRODUCTION, FleetId.PAY_PRODUCTION)) {
            if (!mayLeak(fleet)) {
                continue;
            }
            Settings followed = world.followedSettings(fleet);
            Settings declared = world.declared(fleet);
            if (!declared.masks().containsAll(followed.leaks())) {
                releasedSources.add(new FleetValue(fleet, followed.get("source")));
            }
            boolean awaitsAnotherMask = !followed.masks().containsAll(declared.masks());
            if (awaitsAnotherMask && !declared.leaks().isEmpty() && hasSoaked(fleet, declared)) {
                releasedSources.add(new FleetValue(fleet, declared.get("source")));
            }
        }
    }

    private boolean hasSoaked(FleetId production, Settings settings) {
        return world.deliveries(0).stream()
                .anyMatch(each ->
                        each.host().fleet == production.staging()
                                && each.offered().has(settings.get("source"))
                                && world.ticks() - each.tick() > SoakInvariant.MIN_TICKS);
    }

    /** Spares the requests for the followed revision, which would be a tenth of a week's time. */
    private boolean mayLeak(FleetId fleet) {
        return world.git.applied().stream()
                .map(each -> each.tree().settings(fleet))
                .filter(each -> !each.get("source").isEmpty())
                .anyMatch(each ->
                        !releasedSources.contains(new FleetValue(fleet, each.get("source"))));
    }

    @Override
    public void requested(Request request) {
        FleetId fleet = request.fleet();
        if (request.accepts()) {
            agreeToLose(lostBy(fleet, world.followedSettings(fleet)), fleet);
        }
        request.target(world.git).ifPresent(target -> planned(request, target));
    }

    /** The kinds that a host of the fleet masks now, and the target does not. */
    private Set<Mask> lostBy(FleetId fleet, Settings target) {
        Set<Mask> lost = EnumSet.noneOf(Mask.class);
        world.hosts(fleet).forEach(host -> lost.addAll(host.runs().masks()));
        lost.removeAll(target.masks());
        return lost;
    }

    /** One agreement covers the same loss in the later stages. */
    private void agreeToLose(Set<Mask> kinds, FleetId fleet) {
        for (Host host : world.hosts()) {
            if (host.fleet == fleet || host.fleet == fleet.production()) {
                host.runs().masks().stream()
                        .filter(kinds::contains)
                        .forEach(kind -> agree(new Loss(host, kind)));
            }
        }
    }

    private void agree(Loss loss) {
        agreedLosses.put(loss, world.git.active().index());
    }

    private void planned(Request request, Settings target) {
        FleetId fleet = request.fleet();
        if (request.skipsSoak()) {
            releasedSources.add(new FleetValue(fleet, target.get("source")));
        }
        boolean isTold = !list(request.plan(), "lostMasks").isEmpty();
        if (isTold) {
            agreeToLose(lostBy(fleet, target), fleet);
        }
        for (Host host : world.online(fleet)) {
            if (!isTold && !target.masks().containsAll(establishedOn(host))) {
                throw new Violation(
                        12,
                        "plan hides a lost mask",
                        "%s takes %s from %s to %s"
                                .formatted(request.kind(), host.name(), host.runs(), target));
            }
        }
        if (isTold && mayHave(fleet).allMatch(each -> target.masks().containsAll(each.masks()))) {
            throw new Violation(
                    12,
                    "plan warns without a loss",
                    "%s takes %s to %s".formatted(request.kind(), fleet, target));
        }
    }

    /** A plan starts from what hosts run or were offered, which for an offline one is unknown. */
    private Stream<Settings> mayHave(FleetId fleet) {
        return world.hosts(fleet).stream()
                .flatMap(host ->
                        host.isOnline() && !host.hasRejected()
                                ? Stream.of(host.runs())
                                : world.git.applied().stream()
                                        .map(each -> each.tree().settings(fleet)));
    }

    @Override
    public void check(World.Delivery delivery) {
        checkSource(delivery);
        checkLoss(delivery);
        updateAgreedLosses(delivery);
        Host host = delivery.host();
        established.removeIf(
                each -> each.host().equals(host) && !host.runs().masks().contains(each.kind()));
        if (delivery.isFirst()) {
            establish(host, delivery.offered());
        }
    }

    private Set<Mask> establishedOn(Host host) {
        Set<Mask> kinds = host.runs().masks();
        kinds.removeIf(kind -> !established.contains(new Loss(host, kind)));
        return kinds;
    }

    private void establish(Host host, Settings settings) {
        settings.masks().forEach(kind -> established.add(new Loss(host, kind)));
    }

    @Override
    public void beforeTick() {
        noteSuccesses();
    }

    private void noteSuccesses() {
        for (Host host : world.hosts()) {
            if (host.isOnline() && !establishedOn(host).equals(host.runs().masks())) {
                Value latest =
                        world.leader().get("/rollouts?limit=1&fleet=" + world.name(host.fleet));
                list(latest, "items").stream()
                        .flatMap(rollout -> world.target(rollout, host).stream())
                        .filter(target -> text(target, "status").equals("succeeded"))
                        .forEach(_ -> establish(host, host.runs()));
            }
        }
    }

    /**
     * An agreement covers one loss on each host, and a host that joins before that loss. If a
     * rollback or a pin restores the mask and Git does not, the same loss is still due.
     */
    private void updateAgreedLosses(World.Delivery delivery) {
        Host host = delivery.host();
        Set<Mask> gained = delivery.offered().masks();
        gained.removeAll(delivery.before().masks());
        for (Mask kind : gained) {
            if (delivery.isFirst()) {
                if (world.hosts(host.fleet).stream()
                        .filter(each -> each.runs().masks().contains(kind))
                        .anyMatch(each -> agreedLosses.containsKey(new Loss(each, kind)))) {
                    agree(new Loss(host, kind));
                }
            } else if (world.followedSettings(host.fleet).masks().contains(kind)) {
                agreedLosses.computeIfPresent(
                        new Loss(host, kind),
                        (loss, since) -> hasBeenInGit(loss, since) ? null : since);
            }
        }
    }

    private boolean hasBeenInGit(Loss loss, int sinceCommit) {
        return world.git.applied().stream()
                .filter(each -> each.index() >= sinceCommit)
                .anyMatch(each ->
                        each.tree().settings(loss.host().fleet).masks().contains(loss.kind()));
    }

    /** An agreement also ends if Git takes the loss back before the host has it. */
    @Override
    public void check(Views views) {
        noteSuccesses();
        for (FleetId fleet : FleetId.values()) {
            if (Views.is(views.revisionStatus(fleet), "upToDate")) {
                world.online(fleet).forEach(host -> establish(host, host.runs()));
            }
        }
        agreedLosses
                .keySet()
                .removeIf(each ->
                        each.host().isOnline()
                                && world.declared(each.host().fleet).masks().contains(each.kind())
                                && Views.is(views.revisionStatus(each.host().fleet), "upToDate")
                                && world.pinned(each.host().fleet).isEmpty());
    }

    private void checkSource(World.Delivery delivery) {
        FleetId fleet = delivery.host().fleet;
        String source = delivery.offered().get("source");
        Set<Mask> leaks = delivery.offered().leaks();
        if (fleet.isProduction()
                && !leaks.isEmpty()
                && !source.equals(delivery.before().get("source"))
                && world.declared(fleet).masks().containsAll(leaks)
                && world.online(fleet.staging()).stream()
                        .anyMatch(host -> host.runs().masks().containsAll(leaks))
                && !releasedSources.contains(new FleetValue(fleet, source))) {
            throw new Violation(
                    12,
                    "source runs ahead of its mask",
                    "%s exports the %s of %s, which staging masks"
                            .formatted(delivery.host().name(), leaks, source));
        }
    }

    private void checkLoss(World.Delivery delivery) {
        Host host = delivery.host();
        Set<Mask> lost = delivery.before().masks();
        lost.removeAll(delivery.offered().masks());
        lost.removeIf(kind ->
                !established.contains(new Loss(host, kind))
                        || agreedLosses.containsKey(new Loss(host, kind)));
        if (!lost.isEmpty() && !isDeclared(delivery) && !returnsFailedHost(delivery)) {
            throw new Violation(
                    12, "mask is lost", "%s no longer masks %s".formatted(host.name(), lost));
        }
    }

    /** A host that fails after its success goes back too. */
    private boolean returnsFailedHost(World.Delivery delivery) {
        Host host = delivery.host();
        return world.isReturn(delivery)
                && world.followedSettings(host.fleet).masks().containsAll(delivery.before().masks())
                && (world.hasOutage(host)
                        || !host.faultsIn(delivery.before()).stream()
                                .allMatch(Fault.GARBLES::isIn));
    }

    /** By a commit that the host did not have. A declaration names the step, not what it loses. */
    private boolean isDeclared(World.Delivery delivery) {
        Host host = delivery.host();
        int since =
                world.git.applied().stream()
                        .filter(each ->
                                each.tree().settings(host.fleet).on(host).equals(delivery.before()))
                        .mapToInt(GitBranch.Entry::index)
                        .findFirst()
                        .orElse(0);
        return world.git.commits().stream()
                .skip(since + 1L)
                .anyMatch(each ->
                        Declarations.hasLostMask(world.git, each, host.fleet)
                                || Declarations.hasLostMask(world.git, each, host.fleet.staging()));
    }
}
