package dev.myriarch.app.module;

import dev.myriarch.delivery.promotion.pg.HotfixRevisionsPg;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.delivery.rollout.api.EvidenceHandlers;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.ArtifactStore;
import dev.myriarch.distribution.artifact.pg.ArtifactStorePg;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.platform.auth.pg.PrincipalNamesPg;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.evidence.SigningKey;
import dev.myriarch.platform.evidence.SigningKeys;
import dev.myriarch.platform.gen.EvidenceArtifactDto;
import dev.myriarch.platform.gen.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Signs what rollouts did. */
public final class EvidenceCapability implements Capability {
    private final EvidenceHandlers handlers;

    public EvidenceCapability(Core core, Optional<SigningKey> key) {
        ArtifactStorePg artifacts = new ArtifactStorePg(core.database());
        handlers =
                new EvidenceHandlers(
                        new RolloutStorePg(core.database()),
                        new EvidenceHandlers.Facts(
                                new PrincipalNamesPg(core.database())::find,
                                (fleet, hash) ->
                                        core.stores()
                                                .repository()
                                                .rendered()
                                                .layers(fleet, new ConfigHash(hash)),
                                rollout ->
                                        rollout.change().kind().isHostPackage()
                                                ? offered(
                                                        artifacts,
                                                        new RolloutStorePg(core.database())
                                                                .outcomes(rollout.id()))
                                                : files(artifacts, rollout),
                                statement -> core.knownSecrets().removeFromFields(statement),
                                revision -> HotfixRevisionsPg.sources(core.database(), revision)),
                        keys(core, key)::current);
    }

    public static SigningKeys keys(Core core, Optional<SigningKey> key) {
        return new SigningKeys(
                new KeyValueStorePg(core.database(), core.clock()), core.clock(), key);
    }

    private static List<EvidenceArtifactDto> files(ArtifactStore artifacts, Rollout rollout) {
        String distribution = VersionNotes.of(rollout).distribution();
        return artifacts.list().stream()
                .filter(each -> each.key().distribution().equals(distribution))
                .filter(each -> each.key().version().toString().equals(rollout.change().to()))
                .flatMap(EvidenceCapability::file)
                .toList();
    }

    private static List<EvidenceArtifactDto> offered(
            ArtifactStore artifacts, List<RolloutTarget> targets) {
        Set<String> references =
                targets.stream()
                        .flatMap(target -> target.state().executorReference().stream())
                        .collect(Collectors.toSet());
        return artifacts.list().stream()
                .filter(each -> references.contains("artifact:" + each.id()))
                .flatMap(EvidenceCapability::file)
                .toList();
    }

    private static Stream<EvidenceArtifactDto> file(Artifact artifact) {
        Artifact.Key key = artifact.key();
        return artifact.state() instanceof Artifact.State.Ready ready
                ? Stream.of(
                        EvidenceArtifactDto.withDistribution(key.distribution())
                                .version(key.version().toString())
                                .os(key.os())
                                .arch(key.arch())
                                .sha256(ready.sha256())
                                .signer(
                                        Optional.of(ready.signer())
                                                .filter(signer ->
                                                        ready.verified() && !signer.isEmpty())))
                : Stream.empty();
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        return handlers.handlers();
    }
}
