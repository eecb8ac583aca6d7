package dev.myriarch.distribution.artifact.io;

import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.Distributions;
import dev.myriarch.distribution.artifact.FetchRule;
import dev.myriarch.distribution.artifact.ReleasedFile;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Each distribution has its own source and its own checks.
 *
 * @param upstream for the built-in distributions and the supervisor
 * @param declared by the name of the distribution; also that of updaters, if they have a source
 */
public record Fetchers(
        Distributions distributions, Fetcher upstream, Map<String, Fetcher> declared) {
    public Fetchers {
        declared = Map.copyOf(declared);
    }

    /** With the source of updaters, unless a declared distribution has their name. */
    public Fetchers withUpdaters(Fetcher updaters) {
        Map<String, Fetcher> all = new HashMap<>(declared);
        all.putIfAbsent(ReleasedFile.UPDATER_NAME, updaters);
        return new Fetchers(distributions, upstream, all);
    }

    /** Empty when no source has such a file; {@link #whyNoFile} has the reason. */
    Optional<ReleasedFile> file(Artifact.Key key) {
        return distributions.file(key).filter(_ -> hasSource(key));
    }

    String whyNoFile(Artifact.Key key) {
        return hasSource(key)
                ? distributions.whyNoFile(key)
                : "this server was built from source and has no source of updaters; build its package with MYRIARCH_UPDATER_KEY and set install.bundleDir, or set install.bundleSourceBaseUrl and install.bundlePublicKeyFile";
    }

    private boolean hasSource(Artifact.Key key) {
        return !key.distribution().equals(ReleasedFile.UPDATER_NAME)
                || declared.containsKey(ReleasedFile.UPDATER_NAME);
    }

    Fetcher of(Artifact.Key key) {
        return declared.getOrDefault(key.distribution(), upstream);
    }

    FetchRule rule(Artifact.Key key) {
        return new FetchRule(of(key).requiresSignature());
    }

    /** Empty for a distribution that is not declared. */
    public Optional<ReleaseDownloadSite> site(String distribution) {
        return Optional.ofNullable(declared.get(distribution))
                .map(Fetcher::source)
                .filter(ReleaseDownloadSite.class::isInstance)
                .map(ReleaseDownloadSite.class::cast);
    }
}
