package dev.myriarch.lib.base;

import java.util.Base64;

/** Bytes as text that may stand in a URL, a cookie or a token (RFC 4648 section 5, unpadded). */
public final class Base64Url {
    private Base64Url() {}

    public static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
