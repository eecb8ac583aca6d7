package dev.myriarch.fleet.gitops.model;

import dev.myriarch.lib.base.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * Computes the revision of files that are not in Git: a SHA-256 over paths and contents, added in
 * path order. Confined to one thread.
 */
public final class DirectoryHash {
    private final MessageDigest digest = Sha256.newDigest();

    /** A file that is not read is part of the revision through its issue. */
    public void add(Issue issue) {
        add(issue.code() + " " + issue.file());
    }

    public void add(String text) {
        add(text.getBytes(StandardCharsets.UTF_8));
    }

    /** With its length before it, so that no two repositories give the same input. */
    public void add(byte[] part) {
        digest.update(ByteBuffer.allocate(4).putInt(part.length).array());
        digest.update(part);
    }

    /** Call it once, at the end. */
    public String hex() {
        return HexFormat.of().formatHex(digest.digest());
    }
}
