package dev.myriarch.delivery.executor;

import dev.myriarch.delivery.hostpackage.Host;
import dev.myriarch.delivery.hostpackage.HostPackages;
import dev.myriarch.delivery.hostpackage.HostTarget;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.decision.EngineEvent.Answer;
import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.ArtifactId;
import dev.myriarch.distribution.artifact.HostPackageOffer;
import dev.myriarch.distribution.artifact.PackageOffers;
import dev.myriarch.distribution.artifact.Preparation;
import dev.myriarch.fleet.agent.HostState;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.platform.domain.AgentId;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Offers one host package to the updaters of a rollout's hosts. */
record HostPackageLauncher(
        HostPackage hostPackage,
        HostPackages packages,
        PackageOffers offers,
        ActiveSnapshot snapshot,
        InstantSource clock)
        implements Launcher {
    private static final Answer HAS_NEWER =
            new Answer.Ineligible(
                    "it may have a newer version than the server, as after a restore; the next rollout replaces that after an approval");

    @Override
    public int batchSize() {
        return 100;
    }

    @Override
    public boolean isValid(Batch.Order order) {
        return HostPackage.isVersion(order.version());
    }

    @Override
    public Map<AgentId, Answer> start(Batch batch) {
        Map<AgentId, Host> hosts = hosts(batch);
        // A rollback depends on no source: the host has kept its previous version.
        Map<AgentId, Answer> answers =
                batch.order().isBack() ? new HashMap<>() : obstacles(batch, hosts);
        for (Batch.Update update : batch.updates()) {
            Host host = hosts.get(update.agent());
            answers.computeIfAbsent(
                    update.agent(),
                    _ ->
                            host == null
                                    ? new Answer.Failed(HostPackages.withoutUpdater(hostPackage))
                                    : offer(batch.order(), update, host));
        }
        return answers;
    }

    /** The target or a host may have changed since the rollout was planned. */
    private Map<AgentId, Answer> obstacles(Batch batch, Map<AgentId, Host> hosts) {
        Batch.Order order = batch.order();
        Optional<Fleet> fleet = snapshot.current().flatMap(current -> current.fleet(order.fleet()));
        HostTarget target =
                fleet.map(each -> packages.target(each, hostPackage))
                        .orElseGet(HostTarget.None::new);
        Map<AgentId, Answer> answers = new HashMap<>();
        if (target instanceof HostTarget.Wanted wanted
                && wanted.version().equals(order.version())) {
            if (!order.replacesNewer()) {
                Predicate<String> isNewer =
                        packages.newerVersions(fleet.orElseThrow(), hostPackage);
                hosts.values().stream()
                        .filter(host ->
                                isNewer.test(HostState.of(host.updater()).installed(hostPackage)))
                        .forEach(host -> answers.put(host.collector().id(), HAS_NEWER));
            }
            packages.refusalsOf(fleet.orElseThrow(), hostPackage, order.version(), hosts.values())
                    .forEach((collector, reason) ->
                            answers.put(collector, new Answer.Ineligible(reason)));
        } else {
            Answer later =
                    new Answer.Later(
                            Waiting.Code.ARTIFACT,
                            target instanceof HostTarget.Unavailable(String reason)
                                    ? reason
                                    : "the fleet's target has changed; this rollout is about to be superseded");
            batch.updates().forEach(update -> answers.put(update.agent(), later));
        }
        return answers;
    }

    private Answer offer(Batch.Order order, Batch.Update update, Host host) {
        Preparation preparation =
                packages.artifact(hostPackage, order.version(), host).orElse(null);
        if (preparation instanceof Preparation.Ready(Artifact artifact)) {
            return offer(order, update, host, Optional.of(artifact.id()));
        }
        if (preparation == null || order.isBack()) {
            return offer(order, update, host, Optional.empty());
        }
        String about =
                "the package of %s %s for %s/%s"
                        .formatted(hostPackage.text(), order.version(), update.os(), update.arch());
        return new Answer.Later(
                Waiting.Code.ARTIFACT,
                preparation instanceof Preparation.Failed(String reason)
                        ? about + " could not be fetched, will retry: " + reason
                        : about + " is not available yet");
    }

    private Answer offer(
            Batch.Order order, Batch.Update update, Host host, Optional<ArtifactId> artifact) {
        HostPackageOffer.Request request = request(order, host);
        // A new leader repeats the call, which must not make the updater try a second time.
        boolean isOffered =
                update.attempt() == 1
                        && !order.isBack()
                        && offers.findHostPackage(request.updater())
                                .filter(offer -> offer.request().equals(request))
                                .isPresent();
        return isOffered || offers.offer(request, artifact, clock.instant())
                ? new Answer.Started(artifact.map(id -> "artifact:" + id).orElse(""))
                : new Answer.Later(
                        Waiting.Code.EXECUTOR, "the updater or its package changed; will retry");
    }

    /** An updater that has begun finishes, or returns to its previous version. */
    @Override
    public void cancel(Batch batch, Map<AgentId, String> references) {
        hosts(batch).values().forEach(host -> offers.withdraw(request(batch.order(), host)));
    }

    private Map<AgentId, Host> hosts(Batch batch) {
        return packages.hosts(batch.updates().stream().map(Batch.Update::agent).toList());
    }

    private HostPackageOffer.Request request(Batch.Order order, Host host) {
        return new HostPackageOffer.Request(
                host.updater().id(), hostPackage, order.version(), order.rollout());
    }
}
