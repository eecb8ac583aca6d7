package dev.myriarch.lib.settings;

import java.util.List;

/**
 * Where the secrets of a program's settings are.
 *
 * @param files that the settings name
 * @param written settings whose secret is written in the settings file itself
 */
public record SecretLocations(List<SecretFile> files, List<String> written) {
    public SecretLocations {
        files = List.copyOf(files);
        written = List.copyOf(written);
    }
}
