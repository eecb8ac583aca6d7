package dev.myriarch.lib.http.assets;

import dev.myriarch.lib.base.Sha256;

/**
 * Content of a file.
 *
 * @param etag strong, with its quotes
 */
record StaticFile(byte[] content, String etag) {
    static StaticFile of(byte[] content) {
        return new StaticFile(content, '"' + Sha256.hex(content).substring(0, 32) + '"');
    }
}
