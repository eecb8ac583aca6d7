package dev.myriarch.platform.auth.api;

import java.net.URI;

/** Where a browser may be sent after signing in: places on this server only. */
final class LocalPath {
    private LocalPath() {}

    /**
     * The path with its query, as a header takes it; the start page for everything that a browser
     * could take for another server. Browsers read a backslash as a slash and leave out tabs and
     * line breaks.
     */
    static String of(String text) {
        boolean foreign =
                !text.startsWith("/")
                        || text.startsWith("//")
                        || text.chars().anyMatch(c -> c == '\\' || c <= ' ' || c == 0x7F);
        if (foreign) {
            return "/";
        }
        try {
            URI address = URI.create(text);
            return address.getRawAuthority() == null && address.getScheme() == null
                    ? address.toASCIIString()
                    : "/";
        } catch (IllegalArgumentException malformed) {
            return "/";
        }
    }
}
