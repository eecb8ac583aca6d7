package dev.myriarch.fleet.agent.api;

import dev.myriarch.fleet.agent.Workload;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.gen.FacetCountDto;
import dev.myriarch.platform.gen.WorkloadDto;
import dev.myriarch.platform.gen.WorkloadListDto;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Turns Kubernetes workloads into bodies of the API. */
final class WorkloadBodies {
    private static final int MAX_WORKLOADS = 1_000;

    private WorkloadBodies() {}

    static WorkloadListDto list(List<Workload> workloads) {
        return new WorkloadListDto(
                workloads.stream().limit(MAX_WORKLOADS).map(WorkloadBodies::workload).toList(),
                workloads.size());
    }

    private static WorkloadDto workload(Workload workload) {
        Workload.Key key = workload.key();
        List<String> has = new ArrayList<>();
        List<String> lacks = new ArrayList<>();
        if (!key.bridged()) {
            if (key.cluster().isEmpty()) {
                lacks.add(Workload.CLUSTER);
            } else {
                has.add(Workload.CLUSTER + "=" + key.cluster());
            }
            has.add(Workload.NAMESPACE + "=" + key.namespace());
            if (key.name().isEmpty()) {
                lacks.addAll(Workload.NAME_ATTRIBUTES);
            } else {
                has.add(key.nameAttribute() + "=" + key.name());
            }
        }
        return WorkloadDto.withCluster(key.cluster())
                .namespace(key.namespace())
                .name(key.name())
                .kind(key.kind().text())
                .bridged(key.bridged())
                .size(workload.size())
                .healthStates(counts(workload.health()))
                .versions(counts(workload.versions()))
                .crashLooping(workload.crashLooping())
                .queued(Optional.of(workload.queued()).filter(each -> each > 0))
                .agentId(workload.agent().map(AgentId::uuid))
                .attributes(has)
                .missingAttributes(lacks);
    }

    private static List<FacetCountDto> counts(Map<String, Long> counts) {
        return new TreeMap<>(counts)
                .entrySet().stream()
                        .map(each -> new FacetCountDto(each.getKey(), each.getValue()))
                        .toList();
    }
}
