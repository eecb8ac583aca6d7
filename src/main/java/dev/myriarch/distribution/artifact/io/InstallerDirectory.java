package dev.myriarch.distribution.artifact.io;

import dev.myriarch.distribution.artifact.ReleasedFile;
import dev.myriarch.lib.files.CacheDirectory;
import dev.myriarch.lib.files.FileDigest;
import dev.myriarch.lib.sigstore.BundleVerdict;
import dev.myriarch.lib.sigstore.PublicKeyVerifier;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;

/**
 * The directory of {@code install.bundleDir}, as scripts/package/installers fills it: the archives
 * with the installer and the updater and, if the build had a key, their signatures and the public
 * key. It is part of the server's package, and is trusted like the server's own code. Immutable.
 */
public final class InstallerDirectory implements FileSource {
    private static final String KEY_FILE = "updater.pub";

    private final Path path;
    private final Optional<SignatureCheck.ByKey> signature;

    private InstallerDirectory(Path path, Optional<SignatureCheck.ByKey> signature) {
        this.path = path;
        this.signature = signature;
    }

    /**
     * @throws IOException when the directory has a key that cannot be used
     */
    public static InstallerDirectory open(Path path) throws IOException {
        Path key = path.resolve(KEY_FILE);
        return new InstallerDirectory(
                path,
                Files.notExists(key)
                        ? Optional.empty()
                        : Optional.of(new SignatureCheck.ByKey(PublicKeyVerifier.read(key))));
    }

    public Path path() {
        return path;
    }

    /** PEM; empty when the archives are not signed. */
    public Optional<String> publicKeys() {
        return signature.map(each -> each.keys().pem());
    }

    /** Empty without a key, because no host accepts an unsigned updater. */
    public Optional<Fetcher> updaters(CacheDirectory cache) {
        return signature.map(
                each -> new Fetcher(this, cache, new Fetcher.Checks(false, Optional.of(each))));
    }

    /**
     * Refuses an archive that other users can replace, or that the directory's key did not sign.
     */
    public void requireTrusted(String fileName, String sha256) throws FetchException {
        requireOnlyOwnerWrites(path);
        requireOnlyOwnerWrites(path.resolve(fileName));
        if (signature.isEmpty()) {
            return;
        }
        requireOnlyOwnerWrites(path.resolve(KEY_FILE));
        byte[] bundle =
                PublicKeyVerifier.bundleOf(
                        small(fileName + ".sig", SignatureCheck.ByKey.MAX_SIGNATURE_BYTES));
        if (signature.get().keys().verify(HexFormat.of().parseHex(sha256), bundle)
                instanceof BundleVerdict.Refused(String reason)) {
            throw FetchException.refused(
                    "the signature of %s was rejected: %s".formatted(fileName, reason));
        }
    }

    private static void requireOnlyOwnerWrites(Path file) throws FetchException {
        try {
            Set<PosixFilePermission> allowed = Files.getPosixFilePermissions(file);
            if (allowed.contains(PosixFilePermission.GROUP_WRITE)
                    || allowed.contains(PosixFilePermission.OTHERS_WRITE)) {
                throw FetchException.refused(
                        "users other than its owner can change %s, and hosts run the installer as root: chmod go-w"
                                .formatted(file));
            }
        } catch (IOException | UnsupportedOperationException e) {
            throw FetchException.missing("the permissions of %s cannot be read".formatted(file), e);
        }
    }

    @Override
    public String url(ReleasedFile file) {
        return path.resolve(file.name()).toUri().toString();
    }

    @Override
    public byte[] small(String url, int mostBytes) throws FetchException {
        try (InputStream content = read(url)) {
            return content.readNBytes(mostBytes);
        } catch (IOException e) {
            throw FetchException.missing(ReleaseDownloadSite.fileName(url) + " cannot be read", e);
        }
    }

    @Override
    public Content copy(String url, CacheDirectory cache, Path target, Runnable progress)
            throws FetchException {
        try (InputStream content = read(url);
                OutputStream out = Files.newOutputStream(target)) {
            long bytes = content.transferTo(out);
            out.flush();
            return new Content(FileDigest.sha256(target), bytes);
        } catch (IOException e) {
            throw FetchException.missing(
                    ReleaseDownloadSite.fileName(url)
                            + " cannot be copied: check install.bundleDir and the disk that holds artifacts.dir",
                    e);
        }
    }

    private InputStream read(String url) throws FetchException, IOException {
        String name = ReleaseDownloadSite.fileName(url);
        if (!Files.isRegularFile(path.resolve(name))) {
            throw FetchException.missing(
                    "install.bundleDir has no file %s; a server's package has only the updater of its own version"
                            .formatted(name));
        }
        return Files.newInputStream(path.resolve(name));
    }
}
