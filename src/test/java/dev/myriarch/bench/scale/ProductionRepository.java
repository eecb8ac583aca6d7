package dev.myriarch.bench.scale;

import dev.myriarch.lib.files.FileTrees;
import dev.myriarch.testing.QuickstartCopy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Many fleets on the quickstart's blueprint for Linux. Values such as {@code bench-site-0007} are
 * the markers of src/test/go/load/recording.go.
 */
@SuppressWarnings("InlineFormatString")
final class ProductionRepository {
    private static final Duration SOAK = Duration.ofHours(1);

    private static final String BLUEPRINT =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: %s}
            spec:
              extends: linux-host
              config:
                processors:
                  resource/environment:
                    attributes:
                      - {key: deployment.environment.name, value: "[[ .params.environment ]]", action: upsert}
                      - {key: cost.center, value: bench-revision-0, action: upsert}
                exporters:
                  otlp_grpc/gateway:
                    headers: {x-tenant: bench-tenant-200}
            """;
    private static final String FLEET =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: %1$s}
            spec:
              selector: {matchAttributes: {site.id: bench-site-%2$04d}}
              blueprint: %3$s
              parameters: {environment: bench-fleet-%2$04d, gatewayInsecure: true}
              selfTelemetry: {enabled: true, interval: %4$ds}
              rollout: {%5$s}
            """;
    private static final String POLICY =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: %s}
            spec:
              waves: [{name: canary, count: 1}, {name: all, percent: 100, requireApproval: %s}]
              maxConcurrent: 50
              healthWait: %ds
              failureThreshold: {maxFailedPercent: 20}
              onFailure: pause
              rollbackFailedAgents: true
            """;

    /** What a fleet is there for. */
    enum Role {
        PLAIN("plain", ""),
        /** Its last wave starts when the benchmark approves it. */
        APPROVED("plain", "configPolicy: approved"),
        /** The first fleet, if there is one. */
        STAGING("promoted", ""),
        PRODUCTION(
                "promoted", "after: {fleets: [staging-0], soak: %ds}".formatted(SOAK.toSeconds())),
        BAD_IN_TURN("bad-in-turn", ""),
        BAD_AT_ONCE("bad-at-once", "");

        private final String blueprint;
        private final String rollout;

        Role(String blueprint, String rollout) {
            this.blueprint = blueprint;
            this.rollout = rollout;
        }

        boolean isBad() {
            return this == BAD_IN_TURN || this == BAD_AT_ONCE;
        }

        private String file() {
            return "blueprints/%s.yaml".formatted(blueprint);
        }
    }

    /**
     * @param size agents in each fleet
     * @param interval of self-telemetry and the supervisors' apply timeout; half the bake time
     */
    record Fleets(List<Role> roles, int size, Duration interval) {
        private static final int MIN_INTERVAL_SECONDS = 5;

        Fleets {
            roles = List.copyOf(roles);
            interval = Duration.ofSeconds(Math.max(MIN_INTERVAL_SECONDS, interval.toSeconds()));
        }

        static Fleets plain(int count, int size, Duration interval) {
            return new Fleets(Collections.nCopies(count, Role.PLAIN), size, interval);
        }

        int agents() {
            return roles.size() * size;
        }

        String name(int fleet) {
            return roles.get(fleet).name().toLowerCase(Locale.ROOT).replace('_', '-') + "-" + fleet;
        }
    }

    private final QuickstartCopy files;

    private ProductionRepository(QuickstartCopy files) {
        this.files = files;
    }

    /**
     * @param strict whether undeclared effects pause a rollout, as in the quickstart; release
     *     3dc3a5e9 rejects that field
     */
    static ProductionRepository write(Path folder, Fleets fleets, boolean strict) {
        QuickstartCopy files = QuickstartCopy.unchanged(folder);
        try {
            FileTrees.delete(folder.resolve("samples"));
            FileTrees.delete(folder.resolve("inventory"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Set.copyOf(fleets.roles())
                .forEach(role -> files.write(role.file(), BLUEPRINT.formatted(role.blueprint)));
        long seconds = fleets.interval().toSeconds();
        for (String policy : List.of("default", "approved")) {
            files.write(
                    "policies/%s.yaml".formatted(policy),
                    POLICY.formatted(policy, policy.equals("approved"), 2 * seconds)
                            + (strict ? "  dataFlow: {onUndeclaredEffect: pause}\n" : ""));
        }
        List<String> objects = new ArrayList<>();
        for (int fleet = 0; fleet < fleets.roles().size(); fleet++) {
            Role role = fleets.roles().get(fleet);
            objects.add(
                    FLEET.formatted(
                            fleets.name(fleet), fleet, role.blueprint, seconds, role.rollout));
        }
        files.write("fleets/fleets.yaml", String.join("---\n", objects));
        return new ProductionRepository(files);
    }

    Path folder() {
        return files.folder();
    }

    /**
     * A good change sets another attribute value. A bad one names a tenant that the gateway
     * rejects.
     */
    void change(Role role) {
        if (role.isBad()) {
            files.replace(role.file(), "bench-tenant-200", "bench-tenant-401");
        } else {
            files.replace(role.file(), "bench-revision-0", "bench-revision-1");
        }
    }
}
