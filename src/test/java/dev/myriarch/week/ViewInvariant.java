package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.CommandRun;
import java.util.List;
import java.util.stream.Stream;

/** Invariant 1: every view names the revision that the host really runs. */
final class ViewInvariant implements Invariant {
    private final World world;

    ViewInvariant(World world) {
        this.world = world;
    }

    @Override
    public int id() {
        return 1;
    }

    @Override
    public void check(Views views) {
        for (FleetId fleet : FleetId.values()) {
            List<Host> hosts = world.online(fleet);
            hosts.forEach(host -> checkAgent(host, views.agent(host).orElseThrow()));
            checkFleet(hosts, views.revisionStatus(fleet));
        }
    }

    private void checkAgent(Host host, Value agent) {
        Value status = agent.at("revisionStatus");
        if (Views.is(status, "upToDate") && !runs(host, world.git.active().sha())) {
            throw violation("agent is up to date", host, status);
        }
        String revision = text(status, "running.revision");
        if (revision.isEmpty()
                ? !host.hasRejected()
                        && !host.runsOlderRendering()
                        && !host.runs().equals(Settings.NONE)
                : !runs(host, revision)) {
            throw violation(
                    revision.isEmpty() ? "agent names no revision" : "agent's revision",
                    host,
                    status);
        }
        String label = text(status, "running.label");
        if (label.matches("\\w+") && !runs(host, label)) {
            throw violation("agent's label", host, status);
        }
    }

    /**
     * While its hosts differ, or have a change that has not completed, a fleet names the revision
     * from before.
     */
    private void checkFleet(List<Host> hosts, Value status) {
        for (Host host : hosts) {
            if (Views.is(status, "upToDate") && !runs(host, world.git.active().sha())) {
                throw violation("fleet is up to date", host, status);
            }
            if (Views.is(status, "upToDate") && !runs(host, text(status, "running.revision"))) {
                throw violation("fleet's revision", host, status);
            }
        }
        String revision = text(status, "running.revision");
        if (!revision.isEmpty()
                && !hosts.isEmpty()
                && !text(status, "reason.code").equals("catch_up")) {
            if (text(status, "reason.detailCode").equals("rolled_back")
                    && hosts.stream().noneMatch(host -> host.hasRejected() || runs(host, revision))
                    && world.hosts().stream()
                            .filter(host -> host.fleet == hosts.getFirst().fleet)
                            .allMatch(hosts::contains)) {
                throw violation("fleet's revision after a rollback", hosts.getFirst(), status);
            }
            FleetId fleet = hosts.getFirst().fleet;
            Settings named = world.git.tree(revision).settings(fleet);
            if (received(fleet).noneMatch(each -> each.offered().equals(named.on(each.host())))) {
                throw violation("fleet never ran its revision", hosts.getFirst(), status);
            }
        }
    }

    /**
     * A pipeline's {@code myrctl wait} succeeds only for a change that some host of the fleet has
     * received. The server sees only whole syncs, so not a value that the same sync overwrites.
     */
    void checkWait(FleetId fleet, GitBranch.Entry commit) {
        Settings after = commit.tree().settings(fleet);
        List<String> keys =
                after.keysThatDifferFrom(world.git.parent(commit).tree().settings(fleet));
        boolean isOverwritten =
                world.git.applied().stream()
                        .filter(sync -> sync.index() >= commit.index())
                        .findFirst()
                        .filter(sync ->
                                sync.tree()
                                        .settings(fleet)
                                        .keysThatDifferFrom(after)
                                        .containsAll(keys))
                        .isPresent();
        if (keys.isEmpty()
                || isOverwritten
                || received(fleet)
                        .anyMatch(each ->
                                keys.stream()
                                        .anyMatch(key ->
                                                each.offered().get(key).equals(after.get(key))))) {
            return;
        }
        CommandRun run =
                world.leader()
                        .myrctl(
                                List.of(
                                        "wait",
                                        "rollout",
                                        world.name(fleet),
                                        "--revision=" + commit.sha(),
                                        "--for=completed",
                                        "--timeout=1ms"));
        if (run.exitCode() != 1 && run.exitCode() != 3) {
            throw new Violation(
                    1,
                    "myrctl wait",
                    "no host of %s has received %s of %s: %s"
                            .formatted(fleet, keys, commit.shortSha(), run.transcript()));
        }
    }

    private Stream<World.Delivery> received(FleetId fleet) {
        return world.deliveries(0).stream().filter(each -> each.host().fleet == fleet);
    }

    private boolean runs(Host host, String revision) {
        return world.git.tree(revision).settings(host.fleet).on(host).equals(host.runs());
    }

    private Violation violation(String check, Host host, Value status) {
        return new Violation(
                1,
                check,
                "%s runs %s and Git has %s, but the API says \"%s\""
                        .formatted(
                                host.name(),
                                host.runs(),
                                world.declared(host.fleet).on(host),
                                text(status, "text")));
    }
}
