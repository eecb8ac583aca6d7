package dev.myriarch.distribution.artifact.io;

import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.ProgramHeader;
import dev.myriarch.distribution.artifact.ReleasedFile;
import dev.myriarch.lib.files.TarInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/**
 * Looks into a file for the program that it should hold. All files of a release have the same
 * signer, and no signature names its file: the archive of another platform, or of another
 * distribution, passes every other check.
 */
final class ProgramCheck {
    /** The collector has 400 MB; whoever sends more wants to keep us busy. */
    private static final long MOST_UNPACKED = 4L << 30;

    private ProgramCheck() {}

    static void require(Path file, ReleasedFile released, Artifact.Key key) throws FetchException {
        Optional<byte[]> start;
        try (InputStream in = Files.newInputStream(file)) {
            start =
                    released.isArchive()
                            ? find(in, released.program())
                            : Optional.of(in.readNBytes(ProgramHeader.BYTES));
        } catch (IOException e) {
            throw FetchException.refused(released.name() + " is not a readable archive");
        }
        if (start.isEmpty()) {
            throw FetchException.refused(
                    "%s does not contain the program %s: the source sent the archive of another distribution"
                            .formatted(released.name(), released.program()));
        }
        ProgramHeader wanted = new ProgramHeader(key.os(), key.arch());
        Optional<ProgramHeader> found = ProgramHeader.of(start.get());
        if (!found.equals(Optional.of(wanted))) {
            throw FetchException.refused(
                    "%s holds %s, not one for %s"
                            .formatted(
                                    released.name(),
                                    found.map(each -> "a program for " + each)
                                            .orElse("no program that a machine can run"),
                                    wanted));
        }
    }

    private static Optional<byte[]> find(InputStream in, String program) throws IOException {
        TarInput archive = new TarInput(new GZIPInputStream(in, 64 << 10), MOST_UNPACKED);
        if (archive.find(program).isEmpty()) {
            return Optional.empty();
        }
        byte[] start = new byte[ProgramHeader.BYTES];
        return Optional.of(Arrays.copyOf(start, Math.max(0, archive.read(start))));
    }
}
