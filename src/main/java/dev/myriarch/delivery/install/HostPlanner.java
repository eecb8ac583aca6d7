package dev.myriarch.delivery.install;

import dev.myriarch.delivery.version.VersionTarget;
import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.Distribution;
import dev.myriarch.distribution.artifact.Distributions;
import dev.myriarch.distribution.artifact.DownloadAddresses;
import dev.myriarch.distribution.artifact.HostGrants;
import dev.myriarch.distribution.artifact.Preparation;
import dev.myriarch.fleet.assignment.HostMatcher;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetMatcher.Match;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.names.DistributionNames;
import dev.myriarch.lib.base.names.SupervisorCompatibility;
import dev.myriarch.platform.domain.IssueCode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/** Says what a new host is to install. Thread-safe; never waits for a download. */
public final class HostPlanner {

    private static final String SUPERVISOR = "opampsupervisor";
    private static final Duration DOWNLOAD = Duration.ofSeconds(10);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(30);

    private final Ports ports;
    private final String publicUrl;
    private final String endpoint;
    private final DownloadAddresses addresses;

    /**
     * @param snapshot the active revision
     * @param targets the version that a fleet is to have, from the memory of this replica
     * @param releases whether a version of a distribution is known
     * @param releaseListProblems why the server may lack published releases of a distribution
     */
    public record Ports(
            Supplier<Optional<Snapshot>> snapshot,
            Function<Fleet, VersionTarget> targets,
            VersionState.Source versions,
            BiPredicate<String, SemanticVersion> releases,
            Function<String, Optional<String>> releaseListProblems,
            Preparation.Source artifacts,
            HostGrants grants,
            Distributions distributions) {}

    /**
     * Who asks.
     *
     * @param id of the enrollment token
     * @param labels that the token gives
     */
    public record Enrollment(UUID id, Map<String, String> labels) {
        public Enrollment {
            Objects.requireNonNull(id, "id");
            labels = Map.copyOf(labels);
        }
    }

    /**
     * @param publicUrl where hosts reach the server
     * @param opampPath of the endpoint for agents
     */
    public HostPlanner(Ports ports, String publicUrl, String opampPath) {
        this.ports = ports;
        this.publicUrl = publicUrl;
        // https becomes wss.
        this.endpoint = publicUrl.replaceFirst("^http", "ws") + opampPath;
        this.addresses = new DownloadAddresses(publicUrl, List.of());
    }

    /**
     * @throws RefusedException when there is no plan, or none yet
     */
    public InstallPlan plan(HostRequest request, Enrollment enrollment, Instant now) {
        Fleet fleet = fleet(request, enrollment);
        // The order of these two reads keeps a new host behind the waves; see VersionState.
        VersionTarget target = ports.targets().apply(fleet);
        VersionState state = ports.versions().read(fleet.name());
        VersionRule.Decision chosen = VersionRule.decide(fleet, target, state, request.version());
        Optional<String> missingOpamp = DistributionNames.missingOpamp(chosen.distribution());
        if (missingOpamp.isPresent()) {
            throw RefusedException.of(
                    ErrorCode.PRECONDITION_FAILED,
                    "distribution_without_opamp",
                    missingOpamp.get());
        }
        Distribution distribution =
                ports.distributions()
                        .find(chosen.distribution())
                        .orElseThrow(() ->
                                RefusedException.of(
                                        ErrorCode.PRECONDITION_FAILED,
                                        "unsupported_distribution",
                                        Distributions.unknown(chosen.distribution())));
        SemanticVersion supervisorVersion = supervisor(fleet, distribution, chosen.version());
        requireRelease(distribution.name(), chosen.version(), "unknown_version", chosen.source());
        requireRelease(
                SUPERVISOR, supervisorVersion, "unknown_supervisor_version", chosen.source());
        requireAddress();
        Preparation collector = prepare(distribution.name(), request, chosen.version());
        Preparation supervisor = prepare(SUPERVISOR, request, supervisorVersion);
        return new InstallPlan(
                fleet.name(),
                chosen.source(),
                endpoint,
                file(collector, enrollment, now),
                file(supervisor, enrollment, now),
                fleet.updates().executor() == Fleet.UpdateExecutor.UPDATER
                        || fleet.host().isManaged());
    }

    /** A new host can get an older collector than Git names, which needs its own supervisor. */
    private static SemanticVersion supervisor(
            Fleet fleet, Distribution distribution, SemanticVersion collector) {
        return fleet.host()
                .supervisorVersion()
                .filter(version ->
                        SupervisorCompatibility.problem(version, distribution.name(), collector)
                                .isEmpty())
                .or(distribution::supervisorVersion)
                .orElse(collector);
    }

    private Fleet fleet(HostRequest request, Enrollment enrollment) {
        Snapshot current =
                ports.snapshot()
                        .get()
                        .orElseThrow(
                                () -> noFleet("no revision of the repository was applied so far"));
        HostMatcher host = HostMatcher.of(current, request.reported(), enrollment.labels());
        Fleet fleet =
                switch (host.match()) {
                    case Match.Member(Fleet found) -> found;
                    case Match.Ambiguous ambiguous ->
                            throw RefusedException.of(
                                    ErrorCode.CONFLICT,
                                    IssueCode.FLEET_AMBIGUOUS.text(),
                                    ambiguous.message()
                                            + "; change the priority of one of them in Git");
                    case Match.Unassigned _ ->
                            throw noFleet(
                                    "no fleet matches this host"
                                            + host.nearest().map(text -> ": " + text).orElse(""));
                };
        if (request.fleet().filter(expected -> !expected.equals(fleet.name())).isPresent()) {
            throw RefusedException.of(
                    ErrorCode.CONFLICT,
                    "fleet_mismatch",
                    "this host belongs to the fleet %s and not to the expected one; check its attributes and the labels of the enrollment token"
                            .formatted(fleet.name()));
        }

        return fleet;
    }

    private static RefusedException noFleet(String message) {
        return RefusedException.of(ErrorCode.CONFLICT, "no_fleet", message);
    }

    private void requireRelease(
            String distribution, SemanticVersion version, String code, InstallPlan.Source source) {
        if (ports.releases().test(distribution, version)) {
            return;
        }
        boolean isRequested = source == InstallPlan.Source.REQUEST;
        List<InstallProblem> findings = new ArrayList<>();
        findings.add(
                new InstallProblem(
                        code,
                        isRequested ? "collectorVersion" : "",
                        "the server knows no release %s of %s; see the Releases page"
                                .formatted(version, distribution)));
        ports.releaseListProblems()
                .apply(distribution)
                .map(cause -> new InstallProblem("release_list_unavailable", "", cause))
                .ifPresent(findings::add);
        throw RefusedException.of(
                isRequested ? ErrorCode.VALIDATION_FAILED : ErrorCode.PRECONDITION_FAILED,
                findings);
    }

    private void requireAddress() {
        if (!InstallPlanFormat.isEndpoint(endpoint)
                || !InstallPlanFormat.isFileUrl(publicUrl + "/api")) {
            throw RefusedException.of(
                    ErrorCode.PRECONDITION_FAILED,
                    InstallProblem.SERVER_SETTINGS,
                    "opamp.publicUrl, server.publicUrl or opamp.path has a character that installers reject");
        }
    }

    /** Both downloads begin before anybody waits for one of them. */
    private Preparation prepare(String distribution, HostRequest request, SemanticVersion version) {
        return ports.artifacts()
                .prepare(
                        new Artifact.Key(
                                distribution,
                                version,
                                request.platform().os(),
                                request.platform().arch()));
    }

    private InstallPlan.File file(Preparation preparation, Enrollment enrollment, Instant now) {
        return switch (preparation) {
            case Preparation.Ready(Artifact artifact) ->
                    new InstallPlan.File(
                            artifact.key().version(),
                            addresses.of("", artifact.id(), artifact.fileName()),
                            ports.grants().mint(enrollment.id(), artifact.id(), now));
            case Preparation.Pending _ ->
                    throw RefusedException.later(
                            "preparing",
                            DOWNLOAD,
                            "the server is still fetching and verifying the collector");
            case Preparation.Failed(String reason) ->
                    throw RefusedException.later(
                            "preparing",
                            AFTER_FAILURE,
                            "the server could not get the collector and will retry: " + reason);
        };
    }
}
