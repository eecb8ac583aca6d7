package dev.myriarch.bench.scale;

import dev.myriarch.bench.scale.ProductionRepository.Fleets;
import dev.myriarch.bench.scale.ProductionRepository.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Compares the rollouts and collector starts of each fleet with what its commit calls for. */
final class ExpectedVerdicts {
    private static final String UNCHANGED = "revision-0";

    private ExpectedVerdicts() {}

    /**
     * @param histories see {@link GoAgents#histories}
     * @return a line for each difference
     */
    static List<String> violations(
            Fleets fleets, List<StoredRollouts.Outcome> outcomes, List<String> histories) {
        List<String> violations = new ArrayList<>();
        for (int fleet = 0; fleet < fleets.roles().size(); fleet++) {
            String name = fleets.name(fleet);
            Role role = fleets.roles().get(fleet);
            List<StoredRollouts.Outcome> own =
                    outcomes.stream().filter(each -> each.fleet().equals(name)).toList();
            if (!isRight(role, own)) {
                violations.add("%s has the rollouts %s".formatted(name, own));
            }
            Map<String, Long> starts =
                    Figures.count(
                            histories
                                    .subList(fleet * fleets.size(), (fleet + 1) * fleets.size())
                                    .stream());
            if (!starts.equals(starts(role, fleets.size()))) {
                violations.add("%s has the collector starts %s".formatted(name, starts));
            }
        }
        return violations;
    }

    private static boolean isRight(Role role, List<StoredRollouts.Outcome> rollouts) {
        if (role == Role.PRODUCTION || rollouts.size() != 1) {
            return role == Role.PRODUCTION && rollouts.isEmpty();
        }
        StoredRollouts.Outcome only = rollouts.getFirst();
        // A bad change must stop for the gateway's error, and not for the outage.
        return role.isBad()
                ? only.status().equals("paused")
                        && only.analysis().equals("failed")
                        && only.trouble().contains("otlp_grpc/gateway")
                : only.status().equals("completed")
                        && only.analysis().equals("passed")
                        && only.trouble().isEmpty();
    }

    private static Map<String, Long> starts(Role role, long size) {
        return switch (role) {
            case PLAIN, APPROVED, STAGING -> Map.of("revision-0 revision-1", size);
            case PRODUCTION -> Map.of(UNCHANGED, size);
            case BAD_IN_TURN, BAD_AT_ONCE ->
                    Map.of("revision-0 rejected revision-0", 1L, UNCHANGED, size - 1);
        };
    }
}
