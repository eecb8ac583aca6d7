package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.OperatorOverride;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.delivery.rollout.policy.StartTimes;
import dev.myriarch.delivery.rollout.policy.StartTimes.StartTime;
import dev.myriarch.delivery.rollout.policy.Zones;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Freeze;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The inputs that all targets of one decision share: rollout, policy, time and the start times per
 * time zone. Confined to that decision.
 */
public final class DecisionContext {

    private final RolloutView view;
    private final Instant now;
    private final boolean needsUpdater;
    private final boolean checksDataFlow;
    private final List<Freeze> freezes;
    private final Map<Optional<ZoneId>, StartTime> startTimes = new HashMap<>();

    public DecisionContext(RolloutView view, Instant now) {
        this.view = view;
        this.now = now;
        this.checksDataFlow = view.checksDataFlow();
        this.needsUpdater =
                kind().isHostPackage()
                        || (kind() == RolloutKind.VERSION
                                && rollout().notes().version().usesUpdater());
        this.freezes = freezes(rollout(), policy());
    }

    /** Freezes that hold for the rollout. */
    public static List<Freeze> freezes(Rollout rollout, PolicySnapshot policy) {
        return rollout.notes().has(OperatorOverride.Kind.FREEZE)
                ? List.of()
                : policy.gates().freezes();
    }

    public Instant now() {
        return now;
    }

    public Rollout rollout() {
        return view.rollout();
    }

    /** Those of the view, as they were before. */
    public List<TargetView> targets() {
        return view.targets();
    }

    public RolloutKind kind() {
        return view.rollout().change().kind();
    }

    public PolicySnapshot policy() {
        return view.policy();
    }

    public RolloutView.Surroundings surroundings() {
        return view.surroundings();
    }

    public boolean checksDataFlow() {
        return checksDataFlow;
    }

    /** Whether versions are changed by the updaters beside the collectors. */
    public boolean needsUpdater() {
        return needsUpdater;
    }

    /** When agents of this zone may start; computed once for each zone. */
    public StartTime startTime(String timezone) {
        PolicySnapshot.Windows windows = policy().windows();
        return windows.windows().isEmpty() && freezes.isEmpty()
                ? StartTime.NOW
                : startTimes.computeIfAbsent(
                        Zones.of(timezone, windows.defaultTimezone()),
                        zone -> StartTimes.ofAgent(windows.windows(), freezes, zone, now));
    }

    /**
     * Until when the server may be the reason why an agent is offline: it ended the connection, or
     * was interrupted or overloaded since. Empty for an agent that is online or away for its own
     * reasons.
     */
    public Optional<Instant> reconnectUntil(AgentView agent) {
        AgentView.Link link = agent.link();
        if (link.online()) {
            return Optional.empty();
        }
        return link.isLostByServer()
                ? Optional.of(availability().expectedUntil(link.since()))
                : availability().excusedUntil(link.since());
    }

    public ServerAvailability availability() {
        return surroundings().availability();
    }
}
