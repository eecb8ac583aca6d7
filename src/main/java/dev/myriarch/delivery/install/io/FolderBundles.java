package dev.myriarch.delivery.install.io;

import dev.myriarch.delivery.install.BundleName;
import dev.myriarch.delivery.install.Bundles;
import dev.myriarch.delivery.install.Platform;
import dev.myriarch.distribution.artifact.io.FetchException;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.files.CacheDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The highest version of the bundles in a directory: that of the server's package, or of a
 * developer. The directory is listed at each use, so that a bundle that was built again is served.
 * Links are not followed. Thread-safe.
 */
public final class FolderBundles implements BundleSource {
    private final Path folder;
    private final Set<Platform> platforms;
    private final CacheDirectory cache;
    private final Check check;

    /** Decides whether hosts may get an archive with this content. */
    @FunctionalInterface
    public interface Check {
        void require(String fileName, String sha256) throws FetchException;
    }

    public FolderBundles(
            Path folder, Collection<Platform> platforms, CacheDirectory cache, Check check) {
        this.folder = folder;
        this.platforms = Set.copyOf(platforms);
        this.cache = cache;
        this.check = check;
    }

    @Override
    public Offer offer() {
        Map<BundleName, String> found = new HashMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Optional<BundleName> name =
                        BundleName.parse(file.getFileName().toString())
                                .filter(each -> platforms.contains(each.platform()));
                Optional<String> stamp = name.isPresent() ? stamp(file) : Optional.empty();
                stamp.ifPresent(text -> found.put(name.orElseThrow(), text));
            }
        } catch (IOException unreadable) {
            return Offer.nothing(Bundles.Origin.DIRECTORY, Bundles.NO_BUNDLE);
        }
        Optional<SemanticVersion> highest =
                found.keySet().stream().map(BundleName::version).max(Comparator.naturalOrder());
        if (highest.isEmpty()) {
            return Offer.nothing(Bundles.Origin.DIRECTORY, Bundles.NO_BUNDLE);
        }
        found.keySet().removeIf(name -> !name.version().equals(highest.get()));
        return new Offer(Bundles.Origin.DIRECTORY, highest, "", found);
    }

    /** Empty for what is no regular file. */
    private static Optional<String> stamp(Path file) throws IOException {
        BasicFileAttributes attributes =
                Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        return attributes.isRegularFile()
                ? Optional.of(attributes.size() + " " + attributes.lastModifiedTime())
                : Optional.empty();
    }

    @Override
    public CacheDirectory.Kept fetch(BundleName name) throws FetchException {
        try (InputStream content =
                Files.newInputStream(folder.resolve(name.toString()), LinkOption.NOFOLLOW_LINKS)) {
            CacheDirectory.Kept kept = cache.copy(content);
            check.require(name.toString(), kept.sha256());
            return kept;
        } catch (IOException e) {
            throw FetchException.missing(name + " cannot be read or copied", e);
        }
    }
}
