package dev.myriarch.platform.domain;

import java.util.Objects;
import java.util.function.BooleanSupplier;

/**
 * Rechecks the credential of a request while a long response is streamed. The authentication filter
 * sets it as a request attribute beside the principal, for handlers that cannot depend on {@code
 * auth}.
 *
 * @param stillValid false once the credential is revoked or expired, grants other rights, or cannot
 *     be checked
 */
public record CredentialCheck(BooleanSupplier stillValid) {
    public CredentialCheck {
        Objects.requireNonNull(stillValid, "stillValid");
    }
}
