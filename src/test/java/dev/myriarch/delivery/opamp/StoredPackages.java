package dev.myriarch.delivery.opamp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.opamp.decision.DecisionFixtures;
import dev.myriarch.delivery.opamp.spi.OpampPorts;
import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.ArtifactId;
import dev.myriarch.distribution.artifact.DownloadAddresses;
import dev.myriarch.distribution.artifact.DownloadTokens;
import dev.myriarch.distribution.artifact.PackageOffer;
import dev.myriarch.distribution.artifact.PackageOffers;
import dev.myriarch.distribution.artifact.Relays;
import dev.myriarch.distribution.artifact.pg.ArtifactStorePg;
import dev.myriarch.distribution.artifact.pg.PackageOfferStorePg;
import dev.myriarch.distribution.artifact.pg.RelayStorePg;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.domain.AgentId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Artifacts that are ready, and offers of them. Confined to one test. */
public final class StoredPackages {
    public static final DownloadTokens TOKENS =
            new DownloadTokens(new byte[32], Duration.ofHours(24));
    public static final String INNER = "http://myriarch.svc:8080";

    private final ArtifactStorePg artifacts;
    private final PackageOfferStorePg store;
    private final PackageOffers offers;

    public StoredPackages(Database database, EventBus bus) {
        artifacts = new ArtifactStorePg(database);
        store = new PackageOfferStorePg(database);
        offers = new PackageOffers(store, bus);
    }

    /** What an OpAMP server on this database is given. */
    static OpampPorts.Packages ports(Database database) {
        return new OpampPorts.Packages(
                new PackageOfferStorePg(database),
                new ArtifactStorePg(database)::bundle,
                new DownloadAddresses("https://fleet.example.com", List.of(INNER)),
                TOKENS,
                new Relays(new RelayStorePg(database), new Relays.Rule(true, Set.of())));
    }

    /** An artifact that was loaded and verified. */
    ArtifactId ready(String version) {
        Artifact planned =
                artifacts.findOrCreate(
                        Artifact.planned(
                                new ArtifactId(
                                        UUID.nameUUIDFromBytes(
                                                version.getBytes(StandardCharsets.UTF_8))),
                                new Artifact.Key(
                                        "otelcol-contrib",
                                        SemanticVersion.parseStrict(version).orElseThrow(),
                                        "linux",
                                        "amd64"),
                                file(version),
                                "https://example.com/" + version,
                                DecisionFixtures.NOW));
        if (planned.state() instanceof Artifact.State.Pending) {
            assertThat(
                            artifacts.markVerified(
                                    planned,
                                    new Artifact.State.Ready(Sha256.hex(version), 3, true, "", ""),
                                    bundle(version),
                                    DecisionFixtures.NOW))
                    .isTrue();
        }
        return planned.id();
    }

    public static String file(String version) {
        return "otelcol-contrib_" + version + "_linux_amd64.tar.gz";
    }

    public static byte[] bundle(String version) {
        return ("{\"bundle\":\"" + version + "\"}").getBytes(StandardCharsets.UTF_8);
    }

    /** Offers a version, or offers it once more. */
    public PackageOffer offer(AgentId updater, String version, Instant now) {
        assertThat(
                        offers.offer(
                                updater,
                                ready(version),
                                Optional.empty(),
                                offers.find(updater),
                                now))
                .isTrue();
        return offers.find(updater).orElseThrow();
    }

    public void withdraw(AgentId updater) {
        assertThat(offers.withdraw(offers.find(updater).orElseThrow())).isTrue();
    }
}
