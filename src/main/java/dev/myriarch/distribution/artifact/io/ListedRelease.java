package dev.myriarch.distribution.artifact.io;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.files.AtomicFile;
import dev.myriarch.lib.files.CacheDirectory;
import dev.myriarch.lib.files.FileDigest;
import dev.myriarch.lib.sigstore.BundleVerdict;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A release whose files are named with their hashes in {@code checksums.txt}, which is signed. What
 * it does not name, or names twice, is not fetched. Thread-safe.
 */
public final class ListedRelease {
    private static final String LIST = "checksums.txt";
    private static final int LIST_BYTES = 1 << 20;
    private static final Pattern LINE = Pattern.compile("([0-9a-f]{64}) [ *](\\S+)");

    private final ReleaseDownloadSite source;
    private final CacheDirectory directory;
    private final SignatureCheck signature;
    private final String tag;

    /**
     * @param signature who has to have signed the list of this very release
     * @param tag folder of the release below the source
     */
    public ListedRelease(
            ReleaseDownloadSite source,
            CacheDirectory directory,
            SignatureCheck signature,
            String tag) {
        this.source = source;
        this.directory = directory;
        this.signature = signature;
        this.tag = tag;
    }

    /** The list, after its signature was checked. */
    public record Checksums(List<String> lines) {
        public Checksums {
            lines = List.copyOf(lines);
        }

        /** Empty also when there are two lines for the file, even equal ones. */
        public Optional<String> of(String fileName) {
            List<String> hashes =
                    lines.stream()
                            .map(LINE::matcher)
                            .filter(Matcher::matches)
                            .filter(line -> line.group(2).equals(fileName))
                            .map(line -> line.group(1))
                            .toList();
            return hashes.size() == 1 ? Optional.of(hashes.getFirst()) : Optional.empty();
        }
    }

    /** Reads the list and checks who signed it. */
    public Checksums checksums() throws FetchException {
        return verified(source.small(url(LIST), LIST_BYTES), signature.download(source, url(LIST)));
    }

    /**
     * Copies the list, its signature and these files to a mirror.
     *
     * @param root above the directories of the tags
     * @return the files that were downloaded, because they were missing or damaged
     */
    public List<String> copyTo(Path root, List<String> fileNames)
            throws FetchException, IOException {
        byte[] list = source.small(url(LIST), LIST_BYTES);
        byte[] bundle = signature.download(source, url(LIST));
        Checksums checksums = verified(list, bundle);
        List<String> downloaded = new ArrayList<>();
        for (String name : fileNames) {
            Path target = root.resolve(tag, name);
            if (!Files.isRegularFile(target)
                    || !checksums.of(name).equals(Optional.of(FileDigest.sha256(target)))) {
                String sha256 = fetch(name, checksums).sha256();
                AtomicFile.copy(directory.find(sha256).orElseThrow(), target);
                directory.remove(sha256);
                downloaded.add(name);
            }
        }
        AtomicFile.write(root.resolve(tag, LIST), list);
        AtomicFile.write(root.resolve(tag, LIST + ".sigstore.json"), bundle);
        return downloaded;
    }

    /** Copies the signature of a file that is in the mirror, which hosts verify in a rollout. */
    public void copySignature(Path root, String fileName) throws FetchException, IOException {
        byte[] bundle = signature.download(source, url(fileName));
        byte[] sha256 = HexFormat.of().parseHex(FileDigest.sha256(root.resolve(tag, fileName)));
        requireSigned(fileName, sha256, bundle);
        AtomicFile.write(root.resolve(tag, fileName + ".sigstore.json"), bundle);
    }

    private Checksums verified(byte[] list, byte[] bundle) throws FetchException {
        requireSigned(LIST, Sha256.digest(list), bundle);
        return new Checksums(new String(list, StandardCharsets.UTF_8).lines().toList());
    }

    private void requireSigned(String name, byte[] sha256, byte[] bundle) throws FetchException {
        if (signature.verify(sha256, bundle, tag) instanceof BundleVerdict.Refused(String reason)) {
            throw FetchException.refused(
                    "the signature of %s %s was rejected: %s".formatted(name, tag, reason));
        }
    }

    /** Fetches a file unless it is in the folder; only the content that the list names counts. */
    public CacheDirectory.Kept fetch(String fileName, Checksums checksums) throws FetchException {
        String sha256 =
                checksums
                        .of(fileName)
                        .orElseThrow(() ->
                                FetchException.refused(
                                        "%s does not have one line for %s"
                                                .formatted(LIST, fileName)));
        try {
            Optional<CacheDirectory.Kept> here = directory.verified(sha256);
            return here.isPresent() ? here.get() : load(fileName, sha256);
        } catch (IOException e) {
            throw FetchException.missing(
                    fileName + " cannot be stored: check the disk that holds artifacts.dir", e);
        }
    }

    private CacheDirectory.Kept load(String fileName, String sha256)
            throws IOException, FetchException {
        Path download = directory.newDownload();
        try {
            FileSource.Content content =
                    new Download(source, directory, url(fileName), () -> {}).to(download);
            if (!content.sha256().equals(sha256)) {
                throw FetchException.refused(
                        "%s does not match the checksum in %s".formatted(fileName, LIST));
            }
            directory.keep(download, sha256);
            return new CacheDirectory.Kept(sha256, content.bytes());
        } finally {
            Files.deleteIfExists(download);
        }
    }

    private String url(String fileName) {
        return "%s/%s/%s".formatted(source.baseUrl().replaceFirst("/+$", ""), tag, fileName);
    }
}
