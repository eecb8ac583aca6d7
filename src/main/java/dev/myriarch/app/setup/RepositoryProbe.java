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
import dev.myriarch.lib.settings.ConfigException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads a repository with the server's own rules for settings, Git client and address policy. */
final class RepositoryProbe {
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

    private final SetupDialog dialog;
    private final Config config;

    RepositoryProbe(
            RepositorySetup.Remote remote, SettingsDirectory directory, SetupDialog dialog) {
        this.dialog = dialog;
        InitialSettings initial = new InitialSettings(directory, remote.files().keySet());
        try {
            // The production mode would require all other sections too.
            config =
                    new ConfigLoader(Mode.DEVELOPMENT, Map.of())
                            .load(initial.repository(remote) + initial.outbound(remote, List.of()));
        } catch (ConfigException e) {
            throw new StartupException(inUsersTerms(SetupDialog.describe(e)), e);
        }
    }

    /** The Git server's addresses as a list of networks if the policy blocks them, else empty. */
    String blockedNetworks() {
        String url = config.gitops().repository().url();
        String host =
                url.matches("\\w+://.*")
                        ? URI.create(url).getHost()
                        : url.substring(url.indexOf('@') + 1, url.indexOf(':'));
        return BlockedNetworks.of(host, outbound());
    }

    /** Missing access is an error. Missing content is a warning, because a push repairs it. */
    void fetch(GitSettings.Access access) {
        GitSettings settings =
                RepositorySources.settings(
                        config.gitops(), new SettingsResolver(config).repositoryLimits(), access);
        try (GitSource source = new GitSource(settings, outbound())) {
            Optional<String> problem = source.accessProblem();
            if (problem.isPresent()) {
                throw new StartupException(inUsersTerms(problem.get()));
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

    private static String inUsersTerms(String message) {
        return SETTING.matcher(message)
                .replaceAll(name -> OPTIONS.getOrDefault(name.group(), name.group()));
    }
}
