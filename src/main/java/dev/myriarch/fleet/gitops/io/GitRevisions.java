package dev.myriarch.fleet.gitops.io;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch;
import dev.myriarch.lib.base.Ellipsis;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a folder of a Git repository held at some commit, read with the {@code git} of the machine
 * from its object store: the working tree is not touched, nothing is fetched, and no filter or hook
 * of the repository runs. Immutable.
 */
public final class GitRevisions {
    private static final Pattern MISSING_BLOB =
            Pattern.compile("(^|\\x00)\\d+ blob \\p{XDigit}+ +BAD\\t");
    private static final int MAX_REVISION = 250;
    private static final int MAX_LISTING_BYTES = 32 << 20;
    private static final int SHORT_ANSWER = 64 << 10;
    private static final int ERROR_LENGTH = 300;

    private final GitProcess git;
    private final Path folder;
    private final RepositoryLimits limits;

    /**
     * @param executable {@code git}, or where it is
     * @param folder below the top of a working tree
     */
    public GitRevisions(String executable, Path folder, RepositoryLimits limits) {
        this.git = new GitProcess(executable, folder);
        this.folder = folder;
        this.limits = limits;
    }

    /**
     * The hash of the commit that a name stands for.
     *
     * @throws GitException when there is none
     */
    public String commit(String revision) {
        boolean odd =
                revision.isEmpty()
                        || revision.length() > MAX_REVISION
                        || revision.startsWith("-")
                        || revision.chars().anyMatch(Character::isISOControl);
        if (odd) {
            throw new GitException(
                    "\"%s\" is not a valid revision name".formatted(shown(revision)));
        }
        prefix();
        GitProcess.Result result =
                git.run(
                        SHORT_ANSWER,
                        "rev-parse",
                        "--verify",
                        "--quiet",
                        "--end-of-options",
                        revision + "^{commit}");
        if (result.exitCode() != 0) {
            throw new GitException(
                    "there is no revision \"%s\" in this clone; if it is on a server, fetch it first"
                                    .formatted(shown(revision))
                            + " (in CI the checkout must not be shallow)");
        }
        return result.text();
    }

    /**
     * Where two commits parted.
     *
     * @throws GitException when they have nothing in common
     */
    public String mergeBase(String one, String other) {
        GitProcess.Result result = git.run(SHORT_ANSWER, "merge-base", one, other);
        if (result.exitCode() != 0) {
            throw new GitException(
                    "the two revisions have no common commit in this clone; if it is a shallow clone, fetch more history");
        }
        return result.text().lines().findFirst().orElseThrow();
    }

    /**
     * The files of the folder as they were, by the rules for folders.
     *
     * @param commit a hash that {@link #commit} gave
     */
    public Fetch.Content read(String commit) {
        String prefix = prefix();
        List<String> arguments =
                new ArrayList<>(List.of("ls-tree", "-r", "-z", "-l", "--full-tree", commit));
        if (!prefix.isEmpty()) {
            arguments.addAll(List.of("--", prefix));
        }
        GitProcess.Result listing = git.run(MAX_LISTING_BYTES, arguments.toArray(String[]::new));
        if (lacksObjects(listing)) {
            throw new GitException(
                    "this partial clone lacks files of revision %1$s, and myrctl downloads nothing; fetch them with \"git diff --stat %1$s\", or clone without --filter"
                            .formatted(commit));
        }
        if (listing.exitCode() != 0) {
            throw new GitException("git cannot list the files: " + said(listing));
        }
        CommitFiles files = files(listing.output(), prefix);
        List<CommitFiles.Entry> chosen = files.chosen();
        if (chosen.isEmpty() && files.issues().stream().noneMatch(Issue::isError)) {
            throw new GitException("%s had no YAML files at revision %s".formatted(folder, commit));
        }
        // Callers of this need no author.
        Commit unsigned = new Commit(commit, "", "", Instant.EPOCH);
        return new Fetch.Content(unsigned, contents(chosen), files.issues());
    }

    /** Git either fails, or prints BAD for the size of a file that it has not downloaded. */
    private static boolean lacksObjects(GitProcess.Result listing) {
        return listing.error().contains("lazy fetching disabled")
                || MISSING_BLOB.matcher(listing.text()).find();
    }

    /** The way from the top of the working tree to the folder, with a slash at its end. */
    private String prefix() {
        GitProcess.Result result = git.run(SHORT_ANSWER, "rev-parse", "--show-prefix");
        if (result.exitCode() != 0) {
            throw new GitException(
                    "%s is not in a Git repository: %s".formatted(folder, said(result)));
        }
        // Only the line end is git's: a name may end with a blank.
        return new String(result.output(), StandardCharsets.UTF_8).replaceFirst("\r?\n$", "");
    }

    private static String said(GitProcess.Result result) {
        String line = result.error().lines().findFirst().orElse("it gave no reason");
        return shown(line.replaceFirst("^fatal: ", ""));
    }

    private static String shown(String text) {
        return Ellipsis.after(text.replaceAll("\\p{Cntrl}", "?"), ERROR_LENGTH);
    }

    private CommitFiles files(byte[] listing, String prefix) {
        CommitFiles files = new CommitFiles(limits);
        for (String line : new String(listing, StandardCharsets.UTF_8).split("\0")) {
            int tab = line.indexOf('\t');
            if (tab < 0 || !line.startsWith(prefix, tab + 1)) {
                continue;
            }
            String path = line.substring(tab + 1 + prefix.length());
            String[] fields = line.substring(0, tab).split(" +");
            if (fields.length != 4 || !CommitFiles.counts(path)) {
                files.addIgnored(path);
                continue;
            }
            if (fields[0].startsWith("100")) {
                files.add(new CommitFiles.Entry(path, fields[2], Long.parseLong(fields[3])));
            } else {
                files.addNotRegular(path);
            }
        }
        return files;
    }

    private List<RepositoryFile> contents(List<CommitFiles.Entry> blobs) {
        if (blobs.isEmpty()) {
            return List.of();
        }
        List<RepositoryFile> files = new ArrayList<>();
        byte[] names =
                blobs.stream()
                        .map(each -> each.id() + "\n")
                        .collect(Collectors.joining())
                        .getBytes(StandardCharsets.US_ASCII);
        git.run(
                names,
                output -> {
                    DataInputStream in = new DataInputStream(output);
                    for (CommitFiles.Entry blob : blobs) {
                        files.add(new RepositoryFile(blob.path(), content(in, blob)));
                    }
                    return new byte[0];
                },
                "cat-file",
                "--batch");
        return List.copyOf(files);
    }

    private static byte[] content(DataInputStream in, CommitFiles.Entry blob) throws IOException {
        String header = line(in);
        if (!header.equals("%s blob %d".formatted(blob.id(), blob.size()))) {
            throw new GitException(
                    "%s is not in this clone; a partial clone has to fetch it first"
                            .formatted(shown(blob.path())));
        }
        byte[] content = new byte[(int) blob.size()];
        in.readFully(content);
        in.readByte();
        return content;
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            line.append((char) next);
            if (line.length() > MAX_REVISION) {
                throw new IOException("no header");
            }
        }
        return line.toString();
    }
}
