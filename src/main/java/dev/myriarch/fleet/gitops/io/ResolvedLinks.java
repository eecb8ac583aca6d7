package dev.myriarch.fleet.gitops.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The symbolic links that one read of a directory follows. git-sync and the kubelet publish a
 * revision by replacing a link and then delete the previous revision, so a read is complete only if
 * its links still have the same targets afterwards. Confined to one thread.
 */
final class ResolvedLinks {
    /** In a ConfigMap, Secret or projected volume, the link to the current files. */
    private static final String VOLUME_DATA = "..data";

    private final Map<Path, Path> targets = new HashMap<>();

    /** The real path of a directory, any part of whose name may be a link. */
    Path resolve(Path directory) throws IOException {
        Path target = directory.toRealPath();
        targets.put(directory, target);
        return target;
    }

    /**
     * The current files of a Kubernetes volume that is mounted at this real path. The kubelet keeps
     * them in a hidden directory beside the link; a link to any other place is not followed.
     */
    Optional<Path> volumeData(Path directory) throws IOException {
        Path link = directory.resolve(VOLUME_DATA);
        if (!Files.isSymbolicLink(link)) {
            return Optional.empty();
        }
        Path name = Files.readSymbolicLink(link);
        if (name.getNameCount() != 1 || !name.toString().matches("\\.\\..+")) {
            return Optional.empty();
        }
        Path target = directory.resolve(name);
        if (Files.isSymbolicLink(target)) {
            return Optional.empty();
        }
        targets.put(link, target);
        return Optional.of(target);
    }

    /** Whether this is the kubelet's link to an entry of {@link #volumeData}. */
    static boolean isVolumeEntry(Path file) throws IOException {
        return Files.isSymbolicLink(file)
                && Files.readSymbolicLink(file)
                        .equals(Path.of(VOLUME_DATA).resolve(file.getFileName()));
    }

    boolean areUnchanged() {
        try {
            for (Map.Entry<Path, Path> link : targets.entrySet()) {
                if (!link.getKey().toRealPath().equals(link.getValue())) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            // The target is gone.
            return false;
        }
    }
}
