package dev.myriarch.released;

import dev.myriarch.lib.base.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The checksums of a build's migrations, in the format of {@code sha256sum}. */
final class MigrationChecksums {
    private MigrationChecksums() {}

    /**
     * @param resources the root of a jar, or of the resources in a checkout
     */
    static List<String> of(Path resources) throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(resources.resolve("dev/myriarch/db/migrations"))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".sql")).sorted().toList()) {
                lines.add(Sha256.hex(Files.readAllBytes(file)) + "  " + file.getFileName());
            }
        }
        return lines;
    }
}
