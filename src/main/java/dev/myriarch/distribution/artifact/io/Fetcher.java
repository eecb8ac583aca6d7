package dev.myriarch.distribution.artifact.io;

import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.ReleasedFile;
import dev.myriarch.lib.files.CacheDirectory;
import dev.myriarch.lib.sigstore.BundleVerdict;
import dev.myriarch.lib.sigstore.ExpectedSigner;
import dev.myriarch.lib.sigstore.TrustedRoot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Downloads and verifies a file, the cheap checks first: a release with a wrong signature is not
 * downloaded. A file that fails a check never enters the cache. Thread-safe.
 */
public final class Fetcher {
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
    private static final int CHECKSUM_BYTES = 4096;

    private final FileSource source;
    private final CacheDirectory directory;
    private final Checks checks;

    /**
     * @param checksum whether the source has to name the hash
     * @param signature whether the file has to be signed, and by whom
     */
    public record Checks(boolean checksum, Optional<SignatureCheck> signature) {}

    /** A release workflow, whose certificate must name the tag of the release. */
    public record Signature(ExpectedSigner signer, TrustedRoot root) implements SignatureCheck {
        @Override
        public BundleVerdict verify(byte[] sha256, byte[] bundle, String tag)
                throws FetchException {
            return new SignatureCheck.ByIdentity(signer.withTag(tag), root)
                    .verify(sha256, bundle, tag);
        }
    }

    public Fetcher(FileSource source, CacheDirectory directory, Checks checks) {
        this.source = source;
        this.directory = directory;
        this.checks = checks;
    }

    /** A file that is in the cache now. */
    record Fetched(String sha256, long bytes, Optional<Signed> signed) {}

    record Signed(String signer, byte[] bundle) {}

    boolean requiresSignature() {
        return checks.signature().isPresent();
    }

    FileSource source() {
        return source;
    }

    String sourceUrl(ReleasedFile file) {
        return source.url(file);
    }

    /**
     * Fetches a file whose content is not known yet.
     *
     * @param progress called now and then; may end it with an exception
     */
    Fetched fetch(ReleasedFile file, Artifact.Key key, Runnable progress) throws FetchException {
        String url = sourceUrl(file);
        Optional<String> checksum =
                checks.checksum()
                        ? Optional.of(checksum(source.small(url + ".sha256", CHECKSUM_BYTES), file))
                        : Optional.empty();
        Optional<byte[]> bundle =
                checks.signature().isPresent()
                        ? Optional.of(checks.signature().get().download(source, url))
                        : Optional.empty();
        Optional<Signed> early =
                checksum.isPresent() && bundle.isPresent()
                        ? Optional.of(verify(file, checksum.get(), bundle.get()))
                        : Optional.empty();
        return load(
                file.name(),
                url,
                progress,
                (download, content) -> {
                    requireHash(file, checksum, content);
                    Optional<Signed> signed =
                            early.isPresent() || bundle.isEmpty()
                                    ? early
                                    : Optional.of(verify(file, content.sha256(), bundle.get()));
                    ProgramCheck.require(download, file, key);
                    return new Fetched(content.sha256(), content.bytes(), signed);
                });
    }

    /** Fetches and checks a file for a caller without an artifact store, and says where it is. */
    public Path fetchFile(ReleasedFile file, Artifact.Key key) throws FetchException, IOException {
        return directory
                .find(fetch(file, key, () -> {}).sha256())
                .orElseThrow(
                        () -> new IOException(file.name() + " was removed after its download"));
    }

    /** Fetches a file again that was checked before; only its very content counts. */
    Fetched fetchAgain(ReleasedFile file, Artifact.State.Ready pinned) throws FetchException {
        return load(
                file.name(),
                sourceUrl(file),
                () -> {},
                (_, content) -> {
                    if (!content.sha256().equals(pinned.sha256())) {
                        throw changed(file.name());
                    }
                    return new Fetched(content.sha256(), content.bytes(), Optional.empty());
                });
    }

    static FetchException changed(String fileName) {
        return FetchException.refused(
                "the content of %s changed at the source since it was first verified; to accept it, delete the artifact"
                        .formatted(fileName));
    }

    /** Looks at a file that is whole, before it is kept. */
    @FunctionalInterface
    private interface Look {
        Fetched at(Path download, FileSource.Content content) throws FetchException;
    }

    private Fetched load(String name, String url, Runnable progress, Look look)
            throws FetchException {
        Optional<Path> download = Optional.empty();
        try {
            download = Optional.of(directory.newDownload());
            FileSource.Content content = source.copy(url, directory, download.get(), progress);
            Fetched fetched = look.at(download.get(), content);
            directory.keep(download.get(), fetched.sha256());
            return fetched;
        } catch (IOException e) {
            throw FetchException.missing(
                    name + " cannot be stored: check the disk that holds artifacts.dir", e);
        } finally {
            download.ifPresent(Fetcher::discard);
        }
    }

    /** Does nothing to a file that was kept. */
    private static void discard(Path download) {
        try {
            Files.deleteIfExists(download);
        } catch (IOException left) {
            // It is removed with the leftovers.
        }
    }

    private static String checksum(byte[] content, ReleasedFile file) throws FetchException {
        String text = new String(content, StandardCharsets.UTF_8).strip();
        if (!HASH.matcher(text).matches()) {
            throw FetchException.refused(
                    "%s.sha256 is not a checksum: it should have 64 hexadecimal digits and nothing else"
                            .formatted(file.name()));
        }
        return text;
    }

    private static void requireHash(
            ReleasedFile file, Optional<String> checksum, FileSource.Content content)
            throws FetchException {
        if (content.bytes() == 0) {
            throw FetchException.refused(file.name() + " is empty at the source");
        }
        if (checksum.isPresent() && !checksum.get().equals(content.sha256())) {
            throw FetchException.refused("%s does not match its checksum".formatted(file.name()));
        }
    }

    private Signed verify(ReleasedFile file, String sha256, byte[] bundle) throws FetchException {
        SignatureCheck signature = checks.signature().orElseThrow();
        return switch (signature.verify(
                HexFormat.of().parseHex(sha256), bundle, file.signedTag())) {
            case BundleVerdict.Verified(String signer) -> new Signed(signer, bundle);
            case BundleVerdict.Refused(String reason) ->
                    throw FetchException.refused(
                            "the signature of %s was rejected: %s".formatted(file.name(), reason));
        };
    }
}
