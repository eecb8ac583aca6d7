package dev.myriarch.delivery.rollout.api;

import static dev.myriarch.delivery.rollout.api.RolloutBodies.present;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.delivery.rollout.policy.PolicyJson;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.WaveCheck;
import dev.myriarch.platform.gen.EvidenceArtifactDto;
import dev.myriarch.platform.gen.EvidenceChangeDto;
import dev.myriarch.platform.gen.EvidenceDecisionDto;
import dev.myriarch.platform.gen.EvidenceHostDto;
import dev.myriarch.platform.gen.EvidenceWaveDto;
import dev.myriarch.platform.gen.RolloutEvidenceDto;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a rollout did, as its evidence says it. The same rollout gives the same text, so nothing in
 * here depends on who asks, or when.
 *
 * @param decisions of people, the oldest first
 * @param names of people by reference
 * @param layers what a configuration was made of, by its hash
 */
record EvidenceBodies(
        Rollout rollout,
        List<RolloutTarget> targets,
        List<RolloutEvent> decisions,
        List<EvidenceArtifactDto> artifacts,
        Map<String, String> names,
        Function<String, List<String>> layers) {
    /**
     * @param sources of a revision with hotfixes
     */
    RolloutEvidenceDto evidence(List<String> sources) {
        Rollout.Change change = rollout.change();
        Rollout.Request request = rollout.request();
        Rollout.State state = rollout.state();
        Map<RolloutTarget.Refs, Integer> agents = new LinkedHashMap<>();
        targets.forEach(target -> agents.merge(target.refs(), 1, Integer::sum));
        List<RolloutTarget.Refs> changes = new ArrayList<>(agents.keySet());
        return RolloutEvidenceDto.withRolloutId(rollout.id().uuid())
                .kind(change.kind().released().text())
                .hostPackage(RolloutBodies.hostPackage(rollout))
                .description(present(VersionNotes.of(rollout).description()))
                .fleetName(change.fleet())
                .fromRef(present(change.from()))
                .toRef(change.to())
                .gitCommit(RolloutBodies.commit(rollout))
                .sources(Optional.of(sources).filter(each -> !each.isEmpty()))
                .status(state.status().text())
                .statusReason(present(state.reason()))
                .createdBy(request.createdBy())
                .createdByName(name(request.createdBy()))
                .origin(request.origin().text())
                .requestReason(present(request.reason()))
                .createdAt(request.createdAt())
                .startedAt(state.startedAt())
                .finishedAt(state.finishedAt())
                .policy(rollout.policy())
                .waves(waves())
                .changes(
                        changes.stream()
                                .map(refs ->
                                        new EvidenceChangeDto(
                                                present(refs.from()),
                                                refs.to(),
                                                agents.getOrDefault(refs, 0),
                                                layers.apply(refs.to())))
                                .toList())
                .artifacts(artifacts)
                .decisions(decisions.stream().map(this::decision).toList())
                .hosts(hosts(changes))
                .analysis(
                        AnalysisBodies.of(
                                rollout,
                                PolicyJson.read(rollout.policy()),
                                List.of(),
                                names,
                                _ -> false));
    }

    private List<EvidenceHostDto> hosts(List<RolloutTarget.Refs> changes) {
        Map<RolloutTarget.Refs, Integer> places = new LinkedHashMap<>();
        changes.forEach(refs -> places.put(refs, places.size()));
        return targets.stream()
                .map(target -> host(target, places.getOrDefault(target.refs(), 0)))
                .toList();
    }

    private static EvidenceHostDto host(RolloutTarget target, int change) {
        RolloutTarget.State state = target.state();
        return EvidenceHostDto.withAgentId(target.agent().uuid())
                .hostname(present(target.hostName()))
                .wave(target.wave())
                .change(change)
                .status(state.status().text())
                .reason(present(state.reason()))
                .attempts(state.attempt())
                .offeredAt(state.startedAt())
                .appliedAt(state.verifiedAt())
                .finishedAt(state.finishedAt());
    }

    private List<EvidenceWaveDto> waves() {
        PolicySnapshot policy = PolicyJson.read(rollout.policy());
        List<EvidenceWaveDto> waves = new ArrayList<>();
        for (int index = 0; index < rollout.waves().size(); index++) {
            waves.add(wave(policy, rollout.waves().get(index), policy.waves().get(index).checks()));
        }
        return waves;
    }

    private EvidenceWaveDto wave(PolicySnapshot policy, Rollout.Wave wave, List<WaveCheck> checks) {
        Optional<String> by = wave.approval().map(Rollout.Approval::by);
        return EvidenceWaveDto.withName(wave.name())
                .status(wave.status().text())
                .requireApproval(wave.requireApproval())
                .approvedBy(by)
                .approvedByName(by.flatMap(this::name))
                .approvedAt(wave.approval().map(Rollout.Approval::at))
                .checks(CheckBodies.of(rollout, wave, checks, Optional.empty()))
                .dataFlow(DataFlowBodies.of(rollout, policy, wave));
    }

    private EvidenceDecisionDto decision(RolloutEvent event) {
        return new EvidenceDecisionDto(
                event.at(), event.type(), event.actor(), name(event.actor()), event.text());
    }

    private Optional<String> name(String reference) {
        return Optional.ofNullable(names.get(reference));
    }
}
