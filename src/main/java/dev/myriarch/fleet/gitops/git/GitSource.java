package dev.myriarch.fleet.gitops.git;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.sync.RepositorySource;
import dev.myriarch.lib.outbound.HttpCaller;
import dev.myriarch.lib.outbound.HttpOptions;
import dev.myriarch.lib.outbound.Outbound;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.NullProgressMonitor;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.transport.FetchConnection;
import org.eclipse.jgit.transport.RefSpec;
import org.eclipse.jgit.transport.TagOpt;
import org.eclipse.jgit.transport.Transport;
import org.eclipse.jgit.transport.URIish;

/**
 * A branch on a Git server. Each poll queries the branch's newest commit. If that is new, it is
 * first fetched without its history, so a force push does not matter, and read from the object
 * store. Confined to the thread that syncs, except for {@link #close}.
 */
public final class GitSource implements RepositorySource, AutoCloseable {
    private static final Logger LOG = System.getLogger("dev.myriarch.gitops");

    /** The branch of the clone that holds the last fetched commit. */
    private static final String FETCHED = Constants.R_HEADS + "fetched";

    private static final int SHOWN_BRANCHES = 5;

    private final GitSettings settings;
    private final Outbound outbound;
    private final HttpCaller http;
    private final URIish uri;
    private final GitClone clone;
    private final boolean isLocal;

    /**
     * @throws dev.myriarch.lib.http.tls.TlsFileException when the file with authorities cannot be
     *     used
     */
    public GitSource(GitSettings settings, Outbound outbound) {
        this(settings, outbound, false);
    }

    /** Reads a repository at a {@code file:} URL, which no setting can name. For the demo. */
    public static GitSource local(GitSettings settings, Outbound outbound) {
        return new GitSource(settings, outbound, true);
    }

    private GitSource(GitSettings settings, Outbound outbound, boolean isLocal) {
        GitLibrary.prepare();
        this.isLocal = isLocal;
        this.settings = settings;
        this.outbound = outbound;
        this.http = outbound.http(HttpOptions.trusting(settings.access().caFile()));
        this.clone = new GitClone(settings);
        try {
            this.uri = new URIish(settings.url());
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("the settings checked the address", e);
        }
    }

    @Override
    public String description() {
        return settings.url();
    }

    @Override
    public Fetch fetch(Optional<String> known, Optional<String> since) {
        boolean mayMend = !clone.isFresh();
        try (GitAccess access = access()) {
            try {
                return look(known, since, access);
            } catch (IOException e) {
                boolean remote = GitErrorMessages.isRemote(e, settings, access.refusal());
                if (remote || !mayMend) {
                    return new Fetch.Failed(GitErrorMessages.of(e, settings, access.refusal()));
                }
            }
        }
        // The clone may be damaged, or not fit any more: once more without it.
        clone.drop();
        return fetch(known, since);
    }

    /** Why the Git server does not offer the branch; empty if it does, or has no branch yet. */
    public Optional<String> accessProblem() {
        try (GitAccess access = access()) {
            try {
                BoundedRepository repository = clone.open();
                try (Transport transport = Transport.open(repository, uri)) {
                    prepare(transport, access, repository);
                    Optional<ObjectId> _ = newest(transport);
                    return Optional.empty();
                }
            } catch (IOException e) {
                return Optional.of(GitErrorMessages.of(e, settings, access.refusal()));
            }
        }
    }

    @Override
    public Fetch fetchBranch(String branch) {
        if (!Repository.isValidRefName(Constants.R_HEADS + branch)) {
            return new Fetch.Failed("\"%s\" is not a valid branch name".formatted(branch));
        }
        try (GitSource other = new GitSource(settings.ofBranch(branch), outbound, isLocal)) {
            return other.fetch(Optional.empty());
        }
    }

    @Override
    public Optional<List<Commit>> commits(Optional<String> base, String revision) {
        try {
            BoundedRepository repository = clone.open();
            Optional<List<Commit>> commits =
                    GitFirstParents.between(repository, tree(repository), base, revision);
            Optional<ObjectId> applied = base.filter(ObjectId::isId).map(ObjectId::fromString);
            if (applied.isEmpty() || repository.getObjectDatabase().has(applied.get())) {
                return commits;
            }
            // A new clone, as that of a new leader, lacks the applied revision.
            return deepen(
                            repository,
                            commits.filter(each -> !each.isEmpty())
                                    .map(each -> each.size() + 1)
                                    .orElse(GitAuthors.MOST_COMMITS))
                    ? GitFirstParents.between(repository, tree(repository), base, revision)
                    : commits;
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot read the commits before {0}", revision);
            return Optional.empty();
        }
    }

    private boolean deepen(BoundedRepository repository, int depth) {
        try (GitAccess access = access();
                Transport transport = Transport.open(repository, uri)) {
            prepare(transport, access, repository);
            fetchNewest(transport, repository, depth);
            return true;
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot fetch the commits since the active revision");
            clone.drop();
            return false;
        }
    }

    private void prepare(Transport transport, GitAccess access, BoundedRepository repository)
            throws IOException {
        access.prepare(transport);
        repository.watchWith(transport::setObjectChecker);
        transport.setTimeout((int) Math.max(1, settings.limits().time().toSeconds() / 2));
    }

    @Override
    public Optional<CommitChange.Diff> diff(Optional<String> base, String commit) {
        try {
            Repository repository = clone.open();
            return GitFirstParents.diff(repository, tree(repository), base, commit);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "cannot read which files commit {0} changes", commit);
            return Optional.empty();
        }
    }

    @Override
    public Fetch read(String commit) {
        try {
            return tree(clone.open()).read(ObjectId.fromString(commit));
        } catch (IOException e) {
            return new Fetch.Failed("cannot read the commit " + commit);
        }
    }

    private GitAccess access() {
        if (isLocal) {
            return new GitAccess.Local();
        }
        return "https".equals(uri.getScheme()) || "http".equals(uri.getScheme())
                ? new GitHttp(http, settings)
                : new GitSsh(outbound, settings, uri);
    }

    private Fetch look(Optional<String> known, Optional<String> since, GitAccess access)
            throws IOException {
        if (clone.isWornOut()) {
            clone.drop();
        }
        BoundedRepository repository = clone.open();
        try (Transport transport = Transport.open(repository, uri)) {
            prepare(transport, access, repository);
            String newest =
                    newest(transport)
                            .orElseThrow(() ->
                                    new GitFailure("the repository is empty: it has no branch yet"))
                            .name();
            if (known.equals(Optional.of(newest))) {
                return new Fetch.Unchanged(newest);
            }
            boolean done = false;
            try {
                ObjectId commit = fetchNewest(transport, repository, 1);
                Fetch content = tree(repository).read(commit);
                Fetch complete =
                        content instanceof Fetch.Content found && since.isPresent()
                                ? withHistory(found, since.get(), transport, repository)
                                : content;
                done = true;
                return complete;
            } finally {
                if (!done) {
                    // Half a pack, or objects that cannot be read, help nobody.
                    clone.drop();
                }
            }
        }
    }

    private GitTree tree(Repository repository) {
        return new GitTree(repository, settings.path(), settings.limits().files());
    }

    /** The files are there already, so that no history is in their way. */
    private Fetch withHistory(
            Fetch.Content content, String since, Transport transport, Repository repository)
            throws IOException {
        ObjectId newest = ObjectId.fromString(content.revision());
        // The last revision may be that of a folder, from before a change of the settings.
        if (!ObjectId.isId(since) || since.equals(content.revision())) {
            return content;
        }
        GitHistory history =
                new GitHistory(repository, tree(repository), ObjectId.fromString(since), newest);
        Commit commit = history.isOneCommit() ? content.commit() : content.commit().by("");
        try {
            int depth = history.depth();
            if (depth > 1) {
                fetchNewest(transport, repository, depth);
            }
            commit = history.describe();
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "cannot read the authors of the commits before {0}",
                    newest.name());
            clone.drop();
        }
        return new Fetch.Content(commit, content.files(), content.issues());
    }

    /**
     * @param depth how many commits of its history come with it
     */
    private ObjectId fetchNewest(Transport transport, Repository repository, int depth)
            throws IOException {
        transport.setTagOpt(TagOpt.NO_TAGS);
        transport.setDepth(depth);
        transport.fetch(
                NullProgressMonitor.INSTANCE,
                List.of(new RefSpec("+" + Constants.R_HEADS + settings.branch() + ":" + FETCHED)));
        clone.fetched();
        Ref fetched = repository.exactRef(FETCHED);
        if (fetched == null) {
            throw new GitFailure("the branch disappeared during the fetch");
        }
        return fetched.getObjectId();
    }

    /** Empty if the repository has no branch at all. */
    private Optional<ObjectId> newest(Transport transport) throws IOException {
        String name = Constants.R_HEADS + settings.branch();
        try (FetchConnection connection = transport.openFetch(List.of(new RefSpec(name)))) {
            Ref branch = connection.getRef(name);
            if (branch != null) {
                return Optional.of(branch.getObjectId());
            }
        }
        try (FetchConnection connection = transport.openFetch()) {
            List<String> branches =
                    connection.getRefs().stream()
                            .map(Ref::getName)
                            .filter(each -> each.startsWith(Constants.R_HEADS))
                            .map(each -> each.substring(Constants.R_HEADS.length()))
                            .toList();
            if (branches.isEmpty()) {
                return Optional.empty();
            }
            throw new GitFailure(
                    "there is no branch %s; there %s. See gitops.branch"
                            .formatted(settings.branch(), words(branches)));
        }
    }

    private static String words(List<String> branches) {
        String shown = branches.stream().limit(SHOWN_BRANCHES).collect(Collectors.joining(", "));
        int others = branches.size() - SHOWN_BRANCHES;
        return (branches.size() == 1 ? "is " : "are ")
                + shown
                + (others > 0 ? " and %d others".formatted(others) : "");
    }

    @Override
    public void close() {
        clone.close();
    }
}
