package dev.myriarch.lib.http.assets;

import dev.myriarch.lib.http.filter.ClientAddress;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Static files that a test wrote, served like those of the class path. */
public final class FolderFiles {
    private FolderFiles() {}

    public static StaticFiles of(Path folder) throws IOException {
        URL parent = Objects.requireNonNull(folder.getParent()).toUri().toURL();
        return StaticFiles.of(
                new URLClassLoader(new URL[] {parent}),
                folder.getFileName().toString(),
                new ClientAddress(List.of()));
    }
}
