package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.backlog.Backlog;
import dev.myriarch.delivery.rollout.backlog.ExporterWait;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * A target and its agent as it is now.
 *
 * @param agent empty when it was deleted
 * @param busyElsewhereUntil another rollout of the fleet holds up the target's start or its
 *     rollback until then at the latest; a tap or a debug log can also delay the start
 * @param backlog what the start of the target would lose, by the agent's last report
 * @param exporterWait an exporter that its change adds or edits, and that has to deliver first
 * @param peerRestartsUntil another agent of the fleet is restarting until then at the latest; read
 *     only for a policy with {@code oneAtATime}
 * @param secretWait which host secret the configuration waits for, and what to do
 */
public record TargetView(
        RolloutTarget target,
        Optional<AgentView> agent,
        Optional<Instant> busyElsewhereUntil,
        Optional<Backlog> backlog,
        Optional<ExporterWait> exporterWait,
        Optional<Instant> peerRestartsUntil,
        Optional<String> secretWait) {
    public TargetView {
        Objects.requireNonNull(target, "target");
    }

    public TargetView(
            RolloutTarget target, Optional<AgentView> agent, Optional<Instant> busyElsewhereUntil) {
        this(
                target,
                agent,
                busyElsewhereUntil,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public TargetView(RolloutTarget target, Optional<AgentView> agent) {
        this(target, agent, Optional.empty());
    }

    public TargetView with(RolloutTarget next) {
        return new TargetView(
                next,
                agent,
                busyElsewhereUntil,
                backlog,
                exporterWait,
                peerRestartsUntil,
                secretWait);
    }

    public TargetView withBacklog(Optional<Backlog> found) {
        return new TargetView(
                target,
                agent,
                busyElsewhereUntil,
                found,
                exporterWait,
                peerRestartsUntil,
                secretWait);
    }

    public TargetView withExporterWait(Optional<ExporterWait> wait) {
        return new TargetView(
                target, agent, busyElsewhereUntil, backlog, wait, peerRestartsUntil, secretWait);
    }

    public TargetView withPeerRestart(Optional<Instant> until) {
        return new TargetView(
                target, agent, busyElsewhereUntil, backlog, exporterWait, until, secretWait);
    }

    public TargetView withSecretWait(Optional<String> text) {
        return new TargetView(
                target, agent, busyElsewhereUntil, backlog, exporterWait, peerRestartsUntil, text);
    }

    public boolean isBusyElsewhere(Instant now) {
        return busyElsewhereUntil.filter(now::isBefore).isPresent();
    }
}
