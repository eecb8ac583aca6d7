package dev.myriarch.updater;

import dev.myriarch.testing.SigningAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Signs the packages of {@code scripts/checks/updater} as upstream does, with a new test CA. */
final class SignPackages {
    private SignPackages() {}

    /** The arguments are the trusted root to write, then archives named {@code VERSION.tar.gz}. */
    public static void main(String[] arguments) throws IOException {
        SigningAuthority authority = new SigningAuthority();
        authority.writeRoot(Path.of(arguments[0]));
        for (String name : List.of(arguments).subList(1, arguments.length)) {
            Path archive = Path.of(name);
            String version = archive.getFileName().toString().replace(".tar.gz", "");
            Files.write(
                    Path.of(name + ".sigstore.json"),
                    authority.sign(Files.readAllBytes(archive), version));
        }
    }
}
