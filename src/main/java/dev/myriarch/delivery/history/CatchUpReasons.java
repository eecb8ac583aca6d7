package dev.myriarch.delivery.history;

import dev.myriarch.delivery.history.HistoryAction.Kind;
import dev.myriarch.delivery.history.HistoryReason.Cause;
import dev.myriarch.delivery.history.HistoryReason.Code;
import dev.myriarch.delivery.history.HistoryStore.Lack;
import dev.myriarch.delivery.history.HistoryStore.LackingHost;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.plan.CatchUpWait;
import dev.myriarch.fleet.agent.ConfigFailure;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.platform.domain.AgentId;
import java.util.List;
import java.util.Optional;

/** Why single hosts lack what their fleet runs. Pure. */
final class CatchUpReasons {
    private CatchUpReasons() {}

    /**
     * @param latest the fleet's latest rollout of this kind
     */
    static HistoryReason of(RolloutKind kind, FleetFacts facts, Optional<Rollout> latest) {
        HistoryStore.Hosts hosts = facts.hostsOf(kind);
        List<String> names = hosts.examples().stream().map(LackingHost::name).toList();
        HistoryReason worst =
                why(
                        hosts.examples().stream()
                                .findFirst()
                                .orElse(new LackingHost("", Lack.NOT_OFFERED)),
                        kind,
                        facts,
                        latest);
        Cause cause =
                new Cause(
                        worst.cause().detailCode(),
                        "",
                        "",
                        names,
                        worst.cause().rollout(),
                        worst.cause().until());
        if (hosts.has(Lack.RENDER_ERROR)) {
            return Code.RENDER_ERROR
                    .because("the configuration does not render for host " + names.getFirst())
                    .with(cause)
                    .with(HistoryReason.Outlook.BLOCKED)
                    .with(faultOf(hosts, Lack.RENDER_ERROR))
                    .withActions(List.of(FleetReasons.FIX));
        }
        String what = kind == RolloutKind.CONFIG ? "configuration" : kind.text();
        String who = names.isEmpty() ? "a host" : "host " + names.getFirst();
        String others =
                hosts.lacking() > 1
                        ? ", like %s,".formatted(Plural.of(hosts.lacking() - 1L, "other"))
                        : "";
        // A host that has rejected its configuration does not catch up by waiting.
        Code code = hosts.has(Lack.FAILED) ? Code.NOT_APPLIED : Code.CATCH_UP;
        return code.because(
                        "%s%s lacks the fleet's %s: %s".formatted(who, others, what, worst.text()))
                .with(cause)
                .with(
                        hosts.has(Lack.FAILED) && worst.cause().rollout().isEmpty()
                                ? worst.circumstances().with(faultOf(hosts, Lack.FAILED))
                                : worst.circumstances())
                .withActions(worst.actions())
                .withDetails(
                        hosts.examples().stream()
                                .skip(1)
                                .map(each ->
                                        each.name() + ": " + why(each, kind, facts, latest).text())
                                .toList());
    }

    /** Counts all hosts with this lack, and names some that share the error of the first. */
    private static HostFault faultOf(HistoryStore.Hosts hosts, Lack lack) {
        List<LackingHost> all =
                hosts.examples().stream().filter(each -> each.lack() == lack).toList();
        String error = all.getFirst().error();
        List<String> names =
                all.stream()
                        .filter(each -> each.error().equals(error))
                        .map(LackingHost::name)
                        .toList();
        return new HostFault(
                error,
                names,
                all.getFirst().alike(),
                lack == Lack.FAILED && hosts.current() > hosts.lacking()
                        ? HostFault.Evidence.OTHER_HOSTS_APPLIED
                        : HostFault.Evidence.NONE);
    }

    private static HistoryReason why(
            LackingHost host, RolloutKind kind, FleetFacts facts, Optional<Rollout> latest) {
        if (host.lack() == Lack.OFFLINE || host.lack() == Lack.RENDER_ERROR) {
            return ofHost(host.lack());
        }
        if (facts.followed().areChangesStopped()) {
            HistoryReason stopped = FleetReasons.CHANGES_STOPPED;
            return host.lack() == Lack.KEPT
                    ? stopped.code()
                            .because(ofHost(Lack.KEPT).text() + ", and " + stopped.text())
                            .withActions(stopped.actions())
                    : stopped;
        }
        Optional<CatchUpWait> waiting =
                facts.catchUps().stream()
                        .filter(each ->
                                kind == RolloutKind.CONFIG && each.host().equals(host.name()))
                        .findFirst();
        if (latest.isPresent()
                && latest.get().state().status().isLive()
                && waiting.filter(CatchUpWait::isForPin).isEmpty()) {
            return RolloutReasons.live(latest.get(), facts);
        }
        if (host.lack() != Lack.NOT_OFFERED) {
            return ofHost(host.lack(), host.error());
        }
        return waiting.map(wait ->
                        Code.CATCH_UP
                                .because(wait.because())
                                .with(
                                        new Cause(
                                                wait.code().text(),
                                                "",
                                                "",
                                                List.of(),
                                                Optional.empty(),
                                                wait.until())))
                .or(() ->
                        latest.filter(_ -> !facts.hostsOf(kind).hasUnplanned())
                                .flatMap(CatchUpReasons::leftBy))
                .orElseGet(() -> ofHost(Lack.NOT_OFFERED));
    }

    private static Optional<HistoryReason> leftBy(Rollout rollout) {
        if (rollout.state().status() != RolloutStatus.COMPLETED) {
            return Optional.of(
                    Code.CATCH_UP
                            .because("its rollout was stopped")
                            .withActions(
                                    List.of(
                                            HistoryAction.manual(
                                                    Kind.COMMIT,
                                                    "commit another change for the fleet"))));
        }
        return rollout.counts().of(TargetStatus.FAILED) + rollout.counts().unhealthyBefore() > 0
                ? Optional.of(
                        Code.CATCH_UP
                                .because("the rollout did not succeed on it")
                                .withActions(List.of(RolloutReasons.retry(rollout))))
                : Optional.empty();
    }

    /** Waiting does not help: the server has already repeated its offer. */
    static HistoryReason configDiffers(AgentId agent) {
        return Code.NOT_APPLIED
                .because("it runs another configuration than the one that it reports as applied")
                .withActions(
                        List.of(
                                new HistoryAction(
                                        Kind.OTHER,
                                        "send the configuration again; if it still differs, remove the local file or setting that overrides it on the host",
                                        "myrctl agent resync " + agent,
                                        List.of(),
                                        "",
                                        "",
                                        Optional.empty())));
    }

    /**
     * @param error with which the host's last configuration failed; may be empty
     */
    static HistoryReason ofHost(Lack lack, String error) {
        if (lack != Lack.FAILED || !ConfigFailure.isValidationTimeout(error)) {
            return ofHost(lack);
        }
        // A timeout says nothing about the configuration, so no commit is advised.
        return Code.NOT_APPLIED
                .because("its validation timed out")
                .withActions(
                        List.of(
                                HistoryAction.manual(
                                        Kind.OTHER,
                                        "give the host or pod more CPU and memory; the server retries for about 7 minutes, and after that you resync the agent")));
    }

    static HistoryReason ofHost(Lack lack) {
        return switch (lack) {
            case RENDER_ERROR ->
                    Code.RENDER_ERROR
                            .because("its configuration does not render")
                            .withActions(List.of(FleetReasons.FIX));
            case FAILED ->
                    Code.NOT_APPLIED
                            .because("it rejected its configuration")
                            .withActions(
                                    List.of(
                                            FleetReasons.FIX,
                                            HistoryAction.manual(
                                                    Kind.OTHER,
                                                    "repair the host, then resync its agent")));
            case NOT_OFFERED -> Code.CATCH_UP.because("it has not been offered the change yet");
            case KEPT ->
                    Code.NOT_APPLIED
                            .because("it keeps its configuration after a restore")
                            .withActions(
                                    List.of(
                                            HistoryAction.manual(
                                                    Kind.OTHER, "roll out a new commit")));
            // Neither waiting nor a resync helps: a Bridge ignores what it received last.
            case FOREIGN_CONFIG_MAP ->
                    Code.NOT_APPLIED
                            .because("its ConfigMap has another configuration")
                            .withActions(
                                    List.of(
                                            HistoryAction.manual(
                                                    Kind.OTHER,
                                                    "stop whatever edits the ConfigMap, then restart the Bridge to overwrite it")));
            case APPLYING ->
                    Code.NOT_APPLIED.because("it has not reported its configuration as applied");
            case OFFLINE ->
                    Code.CATCH_UP
                            .because("it is offline")
                            .with(
                                    new Cause(
                                            Waiting.Code.OFFLINE.text(),
                                            "",
                                            "",
                                            List.of(),
                                            Optional.empty(),
                                            Optional.empty()))
                            .withActions(
                                    List.of(
                                            HistoryAction.manual(
                                                    Kind.OTHER,
                                                    "reconnect the host, or delete its agent if it is gone")));
        };
    }
}
