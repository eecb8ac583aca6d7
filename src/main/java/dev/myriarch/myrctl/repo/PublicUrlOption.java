package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.blueprint.render.SelfTelemetry;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The server's public URL, which is part of configurations with self-telemetry. It does not default
 * to the server of {@code myrctl login}: golden files must not depend on who runs the command.
 */
final class PublicUrlOption {
    private static final String VARIABLE = "MYRCTL_PUBLIC_URL";
    private static final Pattern URL = Pattern.compile("https?://[^\\s/@?#]+[^\\s@?#]*");

    @Option(
            names = "--public-url",
            paramLabel = "URL",
            description =
                    "The server's public URL for agents, for fleets with selfTelemetry (default: "
                            + VARIABLE
                            + ", else the placeholder "
                            + SelfTelemetry.PLACEHOLDER_URL
                            + ").")
    private @Nullable String url;

    Snapshot applyTo(Snapshot snapshot, CliContext cli) {
        return given(cli).map(snapshot::withPublicUrl).orElse(snapshot);
    }

    /** Says so on standard error if the fleet's configurations differ from the server's. */
    void notePlaceholder(Fleet fleet, CliContext cli) {
        if (given(cli).isEmpty()
                && fleet.selfTelemetry().filter(each -> each.endpoint().isEmpty()).isPresent()) {
            cli.err()
                    .println(
                            "note: %s stands for the server's public URL; set it with --public-url"
                                    .formatted(SelfTelemetry.PLACEHOLDER_URL));
        }
    }

    private Optional<String> given(CliContext cli) {
        Optional<String> given = Optional.ofNullable(url).or(() -> cli.variable(VARIABLE));
        if (given.filter(text -> !URL.matcher(text).matches()).isPresent()) {
            throw CommandException.trouble(
                    "%s must be the server's opamp.publicUrl or else server.publicUrl, such as https://myriarch.example.com"
                            .formatted(url == null ? VARIABLE : "--public-url"));
        }
        return given;
    }
}
