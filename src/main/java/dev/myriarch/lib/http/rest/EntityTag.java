package dev.myriarch.lib.http.rest;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.http.protocol.HeaderTokens;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Tells versions of an answer apart (RFC 9110 section 8.8.3). Weak: what is the same may be written
 * in another way.
 */
record EntityTag(String text) {
    /** Another release may have more fields. */
    private static final String RELEASE =
            Optional.ofNullable(EntityTag.class.getPackage().getImplementationVersion())
                    .orElse("dev");

    private static final int LENGTH = 32;

    /**
     * @param basis everything that the answer follows from
     */
    static EntityTag of(List<?> basis) {
        StringBuilder parts = new StringBuilder(RELEASE);
        for (Object part : basis) {
            String text = String.valueOf(part);
            parts.append(' ').append(text.length()).append(':').append(text);
        }
        return new EntityTag("W/\"" + Sha256.hex(parts.toString()).substring(0, LENGTH) + "\"");
    }

    ApiResponse unlessKnown(ApiRequest request, Supplier<ApiResponse> make) {
        return request.header("If-None-Match").filter(this::isIn).isPresent()
                ? new ApiResponse.Bytes(304, "", new byte[0], Map.of("ETag", text))
                : make.get().withHeader("ETag", text);
    }

    private boolean isIn(String known) {
        Validators current = new Validators(text, Optional.empty());
        return HeaderTokens.split(known).stream()
                .anyMatch(each -> each.equals("*") || current.matchesWeakly(each));
    }
}
