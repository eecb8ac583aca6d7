package dev.myriarch.delivery.executor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.hostpackage.Host;
import dev.myriarch.delivery.hostpackage.ProgramSource;
import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.ArtifactId;
import dev.myriarch.distribution.artifact.Preparation;
import dev.myriarch.fleet.agent.HostState;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.testing.TestRepository;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ProgramSourcePgTest {
    private final HostRolloutLab lab = new HostRolloutLab("healthWait: 1m\n");

    @AfterEach
    void close() {
        lab.close();
    }

    private static Preparation prepare(Artifact.Key key) {
        return switch (key.arch()) {
            case "amd64" ->
                    new Preparation.Ready(
                            Artifact.planned(
                                    new ArtifactId(new UUID(0, 1)), key, "f", "u", Instant.EPOCH));
            case "arm64" -> new Preparation.Pending();
            default -> new Preparation.Failed("there is no release");
        };
    }

    @Test
    void hostIsLeftOutWithoutAVerifiedFileOrWithACollectorThatTheSupervisorCannotStart() {
        List<String> machines = List.of("amd64", "arm64", "s390x", "amd64");
        for (int index = 0; index < machines.size(); index++) {
            lab.host(index + 1, Map.of("os.type", "linux", "host.arch", machines.get(index)));
        }
        lab.versions.report(4, "0.149.0");
        List<Host> hosts =
                IntStream.rangeClosed(1, 4)
                        .mapToObj(VersionLab::id)
                        .map(id -> lab.versions.hostPackages().hosts(List.of(id)).get(id))
                        .toList();
        Fleet fleet =
                TestRepository.empty()
                        .blueprint("b", TestRepository.MINIMAL_CONFIG)
                        .object(
                                "Fleet",
                                "f",
                                "{blueprint: b, host: {supervisorVersion: 0.164.1, updaterVersion: 1.2.0}}")
                        .snapshot()
                        .fleet("f")
                        .orElseThrow();

        assertThat(
                        ProgramSource.supervisor(ProgramSourcePgTest::prepare)
                                .refusals(fleet, "0.164.1", hosts))
                .hasSize(3)
                .containsEntry(
                        VersionLab.id(2),
                        "the server is downloading and verifying supervisor 0.164.1 for linux/arm64")
                .containsEntry(
                        VersionLab.id(3),
                        "the server cannot get supervisor 0.164.1 for linux/s390x: there is no release")
                .hasEntrySatisfying(
                        VersionLab.id(4),
                        reason -> assertThat(reason).contains("cannot start collector 0.149.0"));
        assertThat(
                        ProgramSource.updater(ProgramSourcePgTest::prepare)
                                .refusals(fleet, "1.2.0", hosts))
                .containsOnlyKeys(VersionLab.id(2), VersionLab.id(3));
    }

    @Test
    void updaterIsInstallableAlthoughTheFirstHostHasNoKey() {
        lab.want(HostPackage.UPDATER, "1.2.0");
        lab.host(
                1,
                Map.of(
                        HostPackage.ACCEPTED_ATTRIBUTE,
                        "updater",
                        HostPackage.NO_SIGNER_ATTRIBUTE,
                        "true"));
        Fleet fleet =
                TestRepository.empty()
                        .blueprint("b", TestRepository.MINIMAL_CONFIG)
                        .object("Fleet", "f", "{blueprint: b}")
                        .snapshot()
                        .fleet("f")
                        .orElseThrow();
        assertThat(lab.versions.hostPackages().installable(fleet, HostPackage.UPDATER)).isEmpty();

        lab.hosts(2);

        assertThat(lab.versions.hostPackages().installable(fleet, HostPackage.UPDATER))
                .contains("1.2.0");
    }

    @Test
    void hostWithoutASignerRefusesOnlyUpdaters() {
        lab.host(
                1,
                Map.of(
                        HostPackage.ACCEPTED_ATTRIBUTE,
                        "supervisor,updater",
                        HostPackage.NO_SIGNER_ATTRIBUTE,
                        "true"));

        HostState state =
                HostState.of(
                        lab.versions
                                .hostPackages()
                                .hosts(List.of(VersionLab.id(1)))
                                .values()
                                .iterator()
                                .next()
                                .updater());

        assertThat(state.refusal(HostPackage.UPDATER).orElseThrow()).contains("no key");
        assertThat(state.refusal(HostPackage.SUPERVISOR)).isEmpty();
    }
}
