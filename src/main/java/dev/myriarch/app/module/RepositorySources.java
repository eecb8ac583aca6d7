package dev.myriarch.app.module;

import dev.myriarch.app.serverconfig.GitopsConfig;
import dev.myriarch.app.settings.BootstrapSecrets;
import dev.myriarch.app.settings.ConfigFiles;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.fleet.gitops.git.GitSettings;
import dev.myriarch.fleet.gitops.git.GitSource;
import dev.myriarch.fleet.gitops.io.DirectorySource;
import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.sync.NoRepository;
import dev.myriarch.fleet.gitops.sync.RepositorySource;
import dev.myriarch.lib.http.tls.TlsFileException;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.lib.settings.SecretFile;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/** Makes the source of the repository that the settings name: a folder, or a Git server. */
public final class RepositorySources {
    /** Part of the time for reading that is left to say why it was not enough. */
    private static final int RESERVE = 10;

    /** Part of the heap in which a commit is unpacked. */
    private static final int HEAP_PER_FETCH = 4;

    private RepositorySources() {}

    /**
     * @param lifecycle gets what has to be stopped
     */
    public static RepositorySource of(
            GitopsConfig gitops,
            RepositoryLimits limits,
            Outbound outbound,
            InstantSource clock,
            Lifecycle lifecycle) {
        if (!gitops.enabled()) {
            return new NoRepository();
        }
        if (!ConfigFiles.isRemote(gitops)) {
            return new DirectorySource(ConfigFiles.repository(gitops), limits, clock);
        }
        try {
            return lifecycle.add(
                    "repository",
                    new GitSource(settings(gitops, limits, access(gitops.auth())), outbound));
        } catch (TlsFileException e) {
            boolean isOfGit = gitops.auth().caFile().filter(e::isAbout).isPresent();
            throw new StartupException(
                    (isOfGit ? "gitops.auth.caFile: " : "outbound.caFile: ") + e.getMessage(), e);
        }
    }

    /** A branch of a Git repository on this machine. */
    public static GitSource local(
            Path directory,
            String branch,
            GitopsConfig gitops,
            RepositoryLimits limits,
            Outbound outbound) {
        return GitSource.local(
                new GitSettings(
                        "file://" + directory,
                        branch,
                        "",
                        gitops.repository().cloneDir(),
                        new GitSettings.Access(
                                "",
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty()),
                        limits(gitops, limits)),
                outbound);
    }

    private static GitSettings.Access access(GitopsConfig.Auth auth) {
        return new GitSettings.Access(
                auth.username(),
                auth.tokenFile().map(BootstrapSecrets::eachTime),
                auth.sshKeyFile().map(SecretFile::file),
                auth.knownHostsFile(),
                auth.caFile());
    }

    /** How the server reads a remote repository with these credentials. */
    public static GitSettings settings(
            GitopsConfig gitops, RepositoryLimits limits, GitSettings.Access access) {
        GitopsConfig.Repository repository = gitops.repository();
        return new GitSettings(
                repository.url(),
                repository.branch(),
                repository.path(),
                repository.cloneDir(),
                access,
                limits(gitops, limits));
    }

    private static GitSettings.Limits limits(GitopsConfig gitops, RepositoryLimits limits) {
        Duration budget = gitops.timing().timeBudget();
        return new GitSettings.Limits(
                limits,
                gitops.limits().maxRepoBytes(),
                Runtime.getRuntime().maxMemory() / HEAP_PER_FETCH,
                budget.minus(budget.dividedBy(RESERVE)));
    }
}
