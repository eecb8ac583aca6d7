package dev.myriarch.distribution.artifact.api;

import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.Artifact.State;
import dev.myriarch.distribution.artifact.Distributions;
import dev.myriarch.distribution.artifact.ReleasedFile;
import dev.myriarch.platform.gen.ArtifactDto;
import dev.myriarch.platform.gen.DistributionDto;
import dev.myriarch.platform.gen.DistributionListDto;
import java.util.List;
import java.util.Optional;

/** Artifacts in the form of the API. */
final class ArtifactBodies {
    private ArtifactBodies() {}

    /**
     * @param fleets that are to have the version
     */
    static ArtifactDto body(Artifact artifact, List<String> fleets) {
        Artifact.Key key = artifact.key();
        Optional<State.Ready> ready =
                artifact.state() instanceof State.Ready state
                        ? Optional.of(state)
                        : Optional.empty();
        Optional<String> refusal =
                artifact.state() instanceof State.Failed(String error, boolean refused) && refused
                        ? Optional.of(error)
                        : Optional.empty();
        return ArtifactDto.withId(artifact.id().uuid())
                .distribution(key.distribution())
                .version(key.version().toString())
                .os(key.os())
                .arch(key.arch())
                .format(ReleasedFile.format(artifact.fileName()))
                .filename(artifact.fileName())
                .size(ready.map(State.Ready::bytes).orElse(0L))
                .sha256(ready.map(State.Ready::sha256))
                .signatureVerified(ready.map(State.Ready::verified).orElse(false))
                .signatureIdentity(
                        ready.map(State.Ready::signer).filter(signer -> !signer.isEmpty()))
                .verificationError(refusal)
                .sourceUrl(artifact.sourceUrl())
                .status(status(artifact))
                .error(error(artifact.state()))
                .createdAt(artifact.createdAt())
                .updatedAt(artifact.updatedAt())
                .lastUsedAt(artifact.usedAt())
                .fleets(fleets);
    }

    static String status(Artifact artifact) {
        return switch (artifact.state()) {
            case State.Pending _ -> "pending";
            case State.Downloading _ -> "downloading";
            case State.Ready _ -> "ready";
            case State.Failed _ -> "failed";
        };
    }

    private static Optional<String> error(State state) {
        return switch (state) {
            case State.Pending _, State.Downloading _ -> Optional.empty();
            case State.Ready ready ->
                    Optional.of(ready.problem()).filter(problem -> !problem.isEmpty());
            case State.Failed failed -> Optional.of(failed.error());
        };
    }

    static DistributionListDto of(Distributions distributions) {
        return new DistributionListDto(
                distributions.all().stream()
                        .map(each ->
                                DistributionDto.withName(each.name())
                                        .binary(each.binary())
                                        .builtIn(each.isBuiltIn())
                                        .source(each.source())
                                        .verification(each.verification().text())
                                        .signer(
                                                Optional.of(each.signer().name())
                                                        .filter(signer -> !signer.isEmpty())))
                        .toList());
    }
}
