package dev.myriarch.delivery.hostconnection;

import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.names.HostConnection;
import dev.myriarch.lib.http.tls.CaBundle;
import dev.myriarch.platform.auth.token.Credential;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Decides what a host still depends on. Nothing is current without evidence. Pure. */
final class DependencyRules {
    private static final String NO_UPDATER = "no updater reports it";

    private final ConnectionValues values;
    private final Optional<String> fingerprint;

    /** How a collector's self-telemetry reaches this server. */
    enum SelfTelemetryState {
        /** It is off, or its fleet names an endpoint of its own. */
        NOT_AT_PUBLIC_URL,
        /** The effective configuration names the public URL. */
        APPLIED,
        /** It names another URL of a server, for example while the host waits for its wave. */
        PENDING,
        /** No effective configuration has self-telemetry yet, or the server manages none. */
        UNKNOWN;

        /**
         * For a fleet that sends self-telemetry to the public URL.
         *
         * @param isManaged whether the server has a configuration for the agent
         * @param sendsToServer whether the effective configuration names a server, at any URL
         */
        static SelfTelemetryState of(
                boolean isManaged, boolean sendsToServer, boolean sendsToPublicUrl) {
            if (sendsToPublicUrl) {
                return APPLIED;
            }
            return isManaged && sendsToServer ? PENDING : UNKNOWN;
        }
    }

    DependencyRules(ConnectionValues values) {
        this.values = values;
        fingerprint = values.caBundle().map(CaBundle::fingerprint);
    }

    /**
     * @param updater the attributes of the host's updater, if it has one
     */
    Dependency url(Optional<Map<String, String>> updater, SelfTelemetryState selfTelemetry) {
        Optional<String> used = updater.map(each -> each.get(Brand.SERVER_ENDPOINT_ATTRIBUTE));
        String wanted = origin(values.wantedEndpoint());
        if (used.filter(endpoint -> !origin(endpoint).equals(wanted)).isPresent()) {
            return Dependency.old("connects to " + used.get());
        }
        if (selfTelemetry != SelfTelemetryState.NOT_AT_PUBLIC_URL
                && !origin(values.publicEndpoint()).equals(wanted)) {
            return Dependency.old(
                    "self-telemetry goes to opamp.publicUrl, by default server.publicUrl");
        }
        if (selfTelemetry == SelfTelemetryState.PENDING) {
            return Dependency.old(
                    "self-telemetry moves with a configuration that it does not run yet");
        }
        if (used.isEmpty()) {
            return Dependency.unknown(NO_UPDATER);
        }
        return selfTelemetry == SelfTelemetryState.UNKNOWN
                ? Dependency.unknown("no effective configuration shows where self-telemetry goes")
                : Dependency.CURRENT;
    }

    Dependency caBundle(Optional<Map<String, String>> updater) {
        if (fingerprint.isEmpty()) {
            return values.caProblem().isPresent()
                    ? Dependency.unknown("the server cannot read hosts.connection.caFile")
                    : new Dependency(Dependency.State.UNMANAGED, "");
        }
        String reported =
                updater.map(each -> each.get(HostConnection.CA_BUNDLE_ATTRIBUTE)).orElse("");
        return switch (reported) {
            case "" ->
                    Dependency.unknown(
                            updater.isEmpty() ? NO_UPDATER : "this updater does not report it");
            case HostConnection.SYSTEM_CAS -> Dependency.old("trusts the system's CAs");
            case HostConnection.NOT_LOADED ->
                    Dependency.old("the supervisor has not started since the file changed");
            default ->
                    reported.equals(fingerprint.get())
                            ? Dependency.CURRENT
                            : Dependency.old("has the bundle " + reported);
        };
    }

    /**
     * @param bound of each of the host's agents; empty for one without a valid token
     * @param orphaned the requests of fleets that Git no longer declares
     */
    static Dependency token(
            List<Optional<Credential>> bound,
            Optional<ConnectionRequest> request,
            List<ConnectionRequest> orphaned) {
        List<Credential> known = bound.stream().flatMap(Optional::stream).toList();
        if (known.stream().anyMatch(Credential::revoked)) {
            return Dependency.old("its token or credential is revoked");
        }
        if (known.stream().anyMatch(Credential::hasSuccessor)) {
            return Dependency.old("its token has a successor");
        }
        if (known.stream().anyMatch(each -> !each.isConfirmed())) {
            return Dependency.old("its new credential is not confirmed");
        }
        if (request.filter(wanted -> known.stream().anyMatch(wanted::replaces)).isPresent()) {
            return Dependency.old("its credential is older than the request");
        }
        if (orphaned.stream().anyMatch(wanted -> known.stream().anyMatch(wanted::replaces))) {
            return Dependency.unknown(
                    "its credential is older than the request of a renamed or deleted fleet; request the change again, and clear that one");
        }
        return known.size() == bound.size()
                ? Dependency.CURRENT
                : Dependency.unknown("it is not bound to a token");
    }

    /** Scheme, host and port, as updaters report them. */
    private static String origin(String endpoint) {
        try {
            URI uri = new URI(endpoint.toLowerCase(Locale.ROOT));
            int port =
                    uri.getPort() >= 0 ? uri.getPort() : ("wss".equals(uri.getScheme()) ? 443 : 80);
            return uri.getScheme() + "://" + uri.getHost() + ":" + port;
        } catch (URISyntaxException notAUrl) {
            return endpoint;
        }
    }
}
