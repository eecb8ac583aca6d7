package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.delivery.install.hosts.HostTasks.passed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.ApiClient;
import java.io.IOException;
import java.nio.file.Path;

/** Returns the server to the previous release while a host rollout waits, and upgrades it again. */
final class ServerRollback {
    private static final String CREDENTIAL = "cat /etc/myriarch/enrollment-token";
    private static final String POLICY =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: default}
            spec:
              healthWait: 5s
              applyTimeout: 300s
              waves: [{name: all, percent: 100, requireApproval: true}]
            """;

    private ServerRollback() {}

    static void run(HostLab lab, Machine host, Path previousJar) throws IOException {
        LabServer server = lab.server();
        String credential = host.run(CREDENTIAL);
        // The host's rollout would wait for the analysis of a configuration rollout.
        lab.await(
                "earlier rollouts have ended",
                () ->
                        lab.api()
                                .get("/rollouts?active=true")
                                .at("items")
                                .elementsOrEmpty()
                                .isEmpty());
        lab.awaitCommit(lab.repository().commit("policy.yaml", POLICY));
        server.myrctl("connection change --all --credential --reason renewal --yes");
        String rollout = awaitWaitingRollout(lab);

        server.useBuild(previousJar);
        server.restart();
        lab.awaitHealthy(host);
        assertThat(awaitWaitingRollout(lab)).isEqualTo(rollout);
        assertThat(host.run(CREDENTIAL)).isEqualTo(credential);
        passed("the previous release keeps a host rollout, and accepts the host's credential");

        server.useBuild(LabServer.CURRENT_JAR);
        server.restart();
        lab.awaitHealthy(host);
        assertThat(lab.api().post("/rollouts/" + rollout + "/actions/approve", "{\"wave\": 0}"))
                .isEqualTo(200);
        awaitStatus(lab, rollout, "completed");
        lab.awaitHealthy(host);
        assertThat(host.run(CREDENTIAL)).isNotEqualTo(credential);
        passed("after the next upgrade, that rollout completes the change");
    }

    /** Returns its ID. */
    private static String awaitWaitingRollout(HostLab lab) {
        String path = "/rollouts?hostPackage=connection&status=waiting_approval";
        lab.await(
                "a rollout waits for approval",
                () -> !lab.api().get(path).at("items").elementsOrEmpty().isEmpty());
        return ApiClient.text(lab.api().get(path), "items.0.id");
    }

    private static void awaitStatus(HostLab lab, String rollout, String status) {
        lab.await(
                "the rollout is " + status,
                () ->
                        ApiClient.text(lab.api().get("/rollouts/" + rollout), "status")
                                .equals(status));
    }
}
