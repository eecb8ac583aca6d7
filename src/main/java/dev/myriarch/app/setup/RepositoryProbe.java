package dev.myriarch.app.setup;

import dev.myriarch.app.module.RepositorySources;
import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.serverconfig.ConfigLoader;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.app.settings.SettingsResolver;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.fleet.gitops.git.GitSettings;
import dev.myriarch.fleet.gitops.git.GitSource;
import dev.myriarch.fleet.gitops.sync.RepositorySource;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.lib.outbound.OutboundException;
import dev.myriarch.lib.settings.ConfigException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads a repository with the server's own rules for settings, Git client and address policy. */
final class RepositoryProbe {
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(10);
    private static final Pattern SETTING =
            Pattern.compile("\\b(gitops|outbound)\\.[A-Za-z.]*[A-Za-z]");

    /** The server's messages name settings, but the user of init has only options. */
    private static final Map<String, String> OPTIONS =
            Map.of(
                    "gitops.repoUrl", "--repo",
                    "gitops.branch", "--branch",
                    "gitops.path", "--path",
                    "gitops.auth", "--git-token-file",
                    "gitops.auth.tokenFile",
                            "--git-token-file (some Git servers also need --git-username)",
                    "gitops.auth.sshKeyFile", "--git-ssh-key-file",
                    "gitops.auth.knownHostsFile", "--git-known-hosts-file",
                    "outbound.caFile", "--git-ca-file",
                    "outbound.allowedCidrs", "--allow-cidr",
                    "outbound.proxyUrl", "--proxy");

    /** For each setting, the question in which a user on a terminal can correct it. */
    private static final Map<String, String> QUESTIONS =
            Map.of(
                    "gitops.repoUrl", "\"Git repository\"",
                    "gitops.branch", "\"Branch\"",
                    "gitops.path", "\"Directory in the repository\"",
                    "gitops.auth", "\"Read-only token\"",
                    "gitops.auth.tokenFile",
                            "\"Read-only token\" (some Git servers also need \"User of the token\")",
                    "gitops.auth.sshKeyFile", "\"File with a read-only deploy key\"",
                    "gitops.auth.knownHostsFile", "\"known_hosts file\"",
                    "outbound.caFile", "\"Certificate file of the Git server's private CA\"");

    private final SetupDialog dialog;
    private final Config config;

    RepositoryProbe(
            RepositorySetup.Remote remote, SettingsDirectory directory, SetupDialog dialog) {
        this.dialog = dialog;
        try {
            // The production mode would require all other sections too.
            config =
                    new ConfigLoader(Mode.DEVELOPMENT, Map.of())
                            .load(
                                    new InitialSettings(directory, remote.files().keySet())
                                            .repository(remote));
        } catch (ConfigException e) {
            throw new StartupException(inUsersTerms(SetupDialog.describe(e), dialog), e);
        }
    }

    /** The Git server's addresses as a list of networks if the policy blocks them, else empty. */
    String blockedNetworks() {
        String url = config.gitops().repository().url();
        String host =
                url.matches("\\w+://.*")
                        ? URI.create(url).getHost()
                        : url.substring(url.indexOf('@') + 1, url.indexOf(':'));
        try {
            outbound().address(host, LOOKUP_TIMEOUT);
            return "";
        } catch (OutboundException e) {
            // The fetch reports other failures, unless a proxy resolves the name.
            return e.kind() == OutboundException.Kind.REFUSED ? networks(host) : "";
        }
    }

    private static String networks(String host) {
        try {
            return Arrays.stream(InetAddress.getAllByName(host))
                    .map(address ->
                            address.getHostAddress()
                                    + "/"
                                    + address.getAddress().length * Byte.SIZE)
                    .collect(Collectors.joining(","));
        } catch (UnknownHostException e) {
            throw new StartupException("unknown host " + host, e);
        }
    }

    /** Missing access is an error. Missing content is a warning, because a push repairs it. */
    void fetch(GitSettings.Access access) {
        GitSettings settings =
                RepositorySources.settings(
                        config.gitops(), new SettingsResolver(config).repositoryLimits(), access);
        try (GitSource source = new GitSource(settings, outbound())) {
            Optional<String> problem = source.accessProblem();
            if (problem.isPresent()) {
                throw new StartupException(inUsersTerms(problem.get(), dialog));
            }
            dialog.passed("the server has access to " + settings.url());
            if (source.fetch(Optional.empty())
                    instanceof RepositorySource.Fetch.Failed(String reason)) {
                dialog.warn("the server will start without fleets: " + reason);
            }
        }
    }

    private Outbound outbound() {
        return new Outbound(new SettingsResolver(config).outbound());
    }

    private static String inUsersTerms(String message, SetupDialog dialog) {
        return rename(dialog.isInteractive() ? rename(message, QUESTIONS) : message, OPTIONS);
    }

    private static String rename(String message, Map<String, String> names) {
        return SETTING.matcher(message)
                .replaceAll(name -> names.getOrDefault(name.group(), name.group()));
    }
}
