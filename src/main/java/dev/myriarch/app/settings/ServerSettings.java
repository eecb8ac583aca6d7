package dev.myriarch.app.settings;

import dev.myriarch.app.serverconfig.ArtifactsConfig;
import dev.myriarch.app.serverconfig.DistributionConfig;
import dev.myriarch.app.serverconfig.InstallConfig;
import dev.myriarch.delivery.executor.ExecutorSecrets;
import dev.myriarch.delivery.executor.Launchers;
import dev.myriarch.delivery.notify.io.NotificationChannel;
import dev.myriarch.delivery.opamp.spi.OpampSettings;
import dev.myriarch.distribution.release.ReleaseTracker;
import dev.myriarch.distribution.release.io.GithubReleases;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.lib.telemetry.Exporter;
import dev.myriarch.platform.auth.AuthSettings;
import dev.myriarch.platform.auth.api.AuthHandlers;
import dev.myriarch.platform.evidence.SigningKey;
import dev.myriarch.platform.retention.RetentionPeriods;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What the parts of a server are told, resolved: no file is read and no default is chosen any more.
 *
 * @param replica id of this replica
 * @param singleSignOn where people sign in elsewhere
 * @param timings how often and how long
 * @param retention how long data is kept
 * @param outbound whom the server may call, and how
 * @param signingKey signs evidence; empty: the replicas make one and share it
 * @param otlp who is told what the server measures, does and logs; empty: nobody
 */
public record ServerSettings(
        String replica,
        Web web,
        OpampSettings opamp,
        Agents agents,
        Gitops gitops,
        Rollouts rollouts,
        AuthSettings auth,
        Optional<SingleSignOn> singleSignOn,
        Releases releases,
        Notifications notifications,
        Timings timings,
        RetentionPeriods retention,
        Outbound.Settings outbound,
        HostConnectionSettings hostConnection,
        ArtifactsConfig artifacts,
        List<DistributionConfig> distributions,
        Install install,
        HostSecretSettings hostSecrets,
        Duration credentialIdleExpiry,
        Optional<SigningKey> signingKey,
        Optional<Exporter.Settings> otlp) {

    /**
     * How new hosts are installed.
     *
     * @param bundles folder with installers that nobody signed; of a development server
     * @param isDevelopment whether hosts may come over plain http
     */
    public record Install(InstallConfig settings, Optional<Path> bundles, boolean isDevelopment) {}

    /**
     * @param publicUrl where people reach the server
     * @param hosts where hosts reach it
     * @param trustedProxies whose forwarded headers count on the main listener
     * @param opampPath of the endpoint for agents
     * @param metrics whether the listener serves the metrics too
     * @param accessLog whether every request is logged; at level debug if not
     * @param allowedHosts names that people may call the server by, besides addresses; empty: any
     * @param environment which one this is, for the pages
     */
    public record Web(
            URI publicUrl,
            HostAccess hosts,
            List<Cidr> trustedProxies,
            int maxBodyBytes,
            String opampPath,
            boolean metrics,
            boolean accessLog,
            Optional<Set<String>> allowedHosts,
            AuthHandlers.Environment environment) {
        public Web {
            trustedProxies = List.copyOf(trustedProxies);
            allowedHosts = allowedHosts.map(Set::copyOf);
        }
    }

    /**
     * @param url the base of every URL that the server gives to hosts
     * @param onMainListener whether the main listener serves hosts
     * @param trustedProxies whose forwarded headers count on the agents' listener
     */
    public record HostAccess(URI url, boolean onMainListener, List<Cidr> trustedProxies) {
        public HostAccess {
            trustedProxies = List.copyOf(trustedProxies);
        }
    }

    /**
     * @param header that the proxies set
     * @param caFile PEM: the authorities of client certificates
     */
    public record ForwardedCertificates(String header, Path caFile) {}

    /**
     * Who may come to the endpoint for agents.
     *
     * @param tokenRequired whether an agent without an enrollment token is refused
     * @param forwarded client certificates that the trusted proxies forward
     */
    public record Agents(
            boolean tokenRequired,
            Optional<ForwardedCertificates> forwarded,
            Downloads downloads) {}

    /**
     * How updaters load what they are offered.
     *
     * @param baseUrls addresses besides the public one, for those that reach the server by them
     * @param tokenLifetime zero: as long as the offer stands
     * @param tokenKey empty: the replicas make one and share it
     */
    public record Downloads(
            List<String> baseUrls, Duration tokenLifetime, Optional<Secret> tokenKey) {
        public Downloads {
            baseUrls = List.copyOf(baseUrls);
        }
    }

    /**
     * @param branch that is read; empty for a folder
     * @param enabled false: what was applied last stays, and nothing is read
     * @param path of the folder that is read; empty: the root
     * @param fileUrl where people see a file; empty: to be guessed
     * @param webhookSecret empty: there is no webhook
     */
    public record Gitops(
            boolean enabled,
            Duration pollInterval,
            Duration timeBudget,
            Optional<String> branch,
            Optional<String> path,
            String fileUrl,
            Optional<Supplier<Secret>> webhookSecret) {
        /**
         * Between two syncs: for reading, for checking, and for storing and evaluating all agents.
         * Empty when there are none.
         */
        public Optional<Duration> longestPause() {
            return Optional.of(pollInterval.plus(timeBudget.multipliedBy(3)).plusMinutes(5))
                    .filter(_ -> enabled);
        }
    }

    /**
     * @param tick how often the engine looks at live rollouts without any event
     * @param plan how often the planner looks for agents without the current configuration
     * @param timezone IANA zone of agents and policies without one
     * @param reconnectGrace how long agents may take to come back after the server ended their
     *     connections
     * @param executors who changes versions
     */
    public record Rollouts(
            Duration tick,
            Duration plan,
            String timezone,
            Duration reconnectGrace,
            Map<String, List<String>> authorAliases,
            Executors executors) {}

    /**
     * @param secrets which ones Git may name
     * @param limits who may be called, and for how long
     */
    public record Executors(ExecutorSecrets.Rules secrets, Launchers.Limits limits) {}

    /**
     * @param github where releases are listed, unless there is a folder
     */
    public record Releases(
            boolean enabled,
            ReleaseTracker.Rules rules,
            GithubReleases.Settings github,
            Optional<Path> folder) {}

    /**
     * @param offlinePercent share of a fleet that is many agents
     * @param offlineFor how long they have to be gone
     */
    public record Notifications(
            List<NotificationChannel> channels, int offlinePercent, Duration offlineFor) {
        public Notifications {
            channels = List.copyOf(channels);
        }
    }

    /**
     * @param replicaTimeout silence after which a replica counts as gone
     */
    public record Timings(
            Duration heartbeat,
            Duration replicaTimeout,
            Duration lastSeenFlush,
            ShutdownBudget shutdown) {}
}
