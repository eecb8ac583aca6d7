package dev.myriarch.fleet.gitops.parse;

import dev.myriarch.fleet.blueprint.render.SelfTelemetry;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.TextForm;
import dev.myriarch.platform.domain.IssueCode;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/** Reads {@code spec.selfTelemetry} of a fleet. */
final class SelfTelemetryDecoder {
    private SelfTelemetryDecoder() {}

    /** Empty unless it is enabled. */
    static Optional<SelfTelemetry> decode(ObjectView view, Issues issues) {
        SelfTelemetry settings =
                new SelfTelemetry(
                        view.origin(),
                        interval(view, issues),
                        view.flag("logs", true),
                        view.flag("bytes", false),
                        contentsOneIn(view),
                        endpoint(view, issues),
                        tokenEnv(view, issues),
                        tls(view, issues));
        return view.flag("enabled", false) ? Optional.of(settings) : Optional.empty();
    }

    private static OptionalInt contentsOneIn(ObjectView view) {
        return view.has("contents")
                ? OptionalInt.of(
                        (int)
                                view.object("contents")
                                        .integer("oneIn", SelfTelemetry.DEFAULT_ONE_IN))
                : OptionalInt.empty();
    }

    private static Duration interval(ObjectView view, Issues issues) {
        Duration interval = view.duration("interval").orElse(SelfTelemetry.DEFAULT_INTERVAL);
        if (interval.compareTo(SelfTelemetry.MIN_INTERVAL) < 0
                || interval.compareTo(SelfTelemetry.MAX_INTERVAL) > 0) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    view.at("interval"),
                    "the interval must be between 5s and 5m");
        }
        return interval;
    }

    private static Optional<String> endpoint(ObjectView view, Issues issues) {
        Optional<String> endpoint = view.text("endpoint").map(url -> url.replaceFirst("/+$", ""));
        if (endpoint.filter(url -> !isBaseUrl(url)).isPresent()) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    view.at("endpoint"),
                    "the endpoint must be a URL such as https://myriarch.example.com/otlp, without"
                            + " credentials, a query or /v1/metrics");
        }
        return endpoint;
    }

    private static boolean isBaseUrl(String text) {
        try {
            URI url = new URI(text);
            return ("https".equals(url.getScheme()) || "http".equals(url.getScheme()))
                    && url.getRawAuthority() != null
                    && !url.getRawAuthority().contains("@")
                    && url.getRawQuery() == null
                    && url.getRawFragment() == null
                    && !text.endsWith("/v1/metrics")
                    && !text.endsWith("/v1/logs");
        } catch (URISyntaxException _) {
            return false;
        }
    }

    private static String tokenEnv(ObjectView view, Issues issues) {
        String name = view.text("tokenEnv", SelfTelemetry.DEFAULT_TOKEN_ENV);
        if (!TextForm.VARIABLE.matches(name) || name.startsWith("myre_")) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    view.at("tokenEnv"),
                    "tokenEnv must be the name of an environment variable, not the token");
        }
        return name;
    }

    private static SelfTelemetry.Tls tls(ObjectView view, Issues issues) {
        SelfTelemetry.Tls tls =
                new SelfTelemetry.Tls(
                        file(view, "caFile"), file(view, "certFile"), file(view, "keyFile"));
        if (tls.certFile().isPresent() != tls.keyFile().isPresent()) {
            issues.error(
                    IssueCode.MISSING_FIELD,
                    view.at(tls.certFile().isPresent() ? "certFile" : "keyFile"),
                    "a client certificate needs both certFile and keyFile");
        }
        return tls;
    }

    private static Optional<String> file(ObjectView view, String field) {
        return view.text(field).filter(path -> !path.isBlank());
    }
}
