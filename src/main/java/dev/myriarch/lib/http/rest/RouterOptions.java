package dev.myriarch.lib.http.rest;

import dev.myriarch.lib.http.filter.ClientAddress;
import java.time.InstantSource;
import java.util.Map;

/**
 * What a {@link Router} needs besides its routes.
 *
 * @param basePath such as {@code /api/v1}, without a slash at its end
 * @param maxBodyBytes of a request body
 * @param bodyLimits other bounds by operation id; the listener's own bound holds in any case
 */
public record RouterOptions(
        String basePath,
        int maxBodyBytes,
        Map<String, Integer> bodyLimits,
        ClientAddress clients,
        InstantSource clock) {

    public RouterOptions {
        if (!basePath.startsWith("/") || basePath.endsWith("/")) {
            throw new IllegalArgumentException("not a base path: " + basePath);
        }
        if (maxBodyBytes < 1) {
            throw new IllegalArgumentException("maxBodyBytes must be positive");
        }
        bodyLimits = Map.copyOf(bodyLimits);
    }

    public static RouterOptions of(
            String basePath, int maxBodyBytes, ClientAddress clients, InstantSource clock) {
        return new RouterOptions(basePath, maxBodyBytes, Map.of(), clients, clock);
    }

    public RouterOptions withBodyLimits(Map<String, Integer> limits) {
        return new RouterOptions(basePath, maxBodyBytes, limits, clients, clock);
    }

    int bodyLimit(String operationId) {
        return bodyLimits.getOrDefault(operationId, maxBodyBytes);
    }
}
