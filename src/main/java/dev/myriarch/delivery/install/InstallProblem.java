package dev.myriarch.delivery.install;

import java.util.Objects;

/**
 * One reason why a host cannot be installed.
 *
 * @param code stable; installers and pages branch on it
 * @param path where in the request; may be empty
 * @param message what is wrong and what to do, without the value that is wrong
 */
public record InstallProblem(String code, String path, String message) {
    public static final String INVALID_VALUE = "invalid_value";
    public static final String UNKNOWN_ATTRIBUTE = "unknown_attribute";
    public static final String PLATFORM_NOT_SUPPORTED = "platform_not_supported";
    static final String SERVER_SETTINGS = "server_settings";

    public InstallProblem {
        Objects.requireNonNull(code, "code");
        Objects.requireNonNull(path, "path");
        Objects.requireNonNull(message, "message");
    }
}
