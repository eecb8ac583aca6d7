package dev.myriarch.myrctl.helm;

import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import java.io.File;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code myrctl import} renders Helm values. */
public final class HelmOptions {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The URL of an archive, or an OCI reference with a tag or a digest. */
    private static final Pattern WITH_VERSION = Pattern.compile("https?://.+|oci://.+/[^/]+:[^/]+");

    @Option(
            names = "--chart",
            paramLabel = "CHART",
            description =
                    "Renders Helm values with \"helm template\" and this chart, such as"
                            + " open-telemetry/opentelemetry-collector or a path.")
    private @Nullable String chart;

    @Option(
            names = "--chart-version",
            paramLabel = "VERSION",
            description = "The installed version of the chart; required for one from a repository.")
    private @Nullable String version;

    @Option(
            names = "--release-name",
            paramLabel = "NAME",
            description = "The name of the Helm release, if the configuration contains it.")
    private @Nullable String release;

    @Option(
            names = "--namespace",
            paramLabel = "NAME",
            description = "The namespace of the Helm release, if the configuration contains it.")
    private @Nullable String namespace;

    /**
     * @throws CommandException when the options are incomplete, or helm is not installed
     */
    public Optional<HelmChart> chart(CliContext cli) {
        if (chart == null) {
            if (version != null || release != null || namespace != null) {
                throw CommandException.trouble(
                        "--chart-version, --release-name and --namespace need --chart");
            }
            return Optional.empty();
        }
        File given = new File(chart);
        boolean isLocal =
                (given.isAbsolute() ? given : new File(cli.folder().toFile(), chart)).exists();
        if (version == null && !isLocal && !WITH_VERSION.matcher(chart).matches()) {
            throw CommandException.trouble(
                    "the chart %s is no local path, so it needs --chart-version: each version has its own defaults, and \"helm list\" shows the installed one"
                            .formatted(chart));
        }
        return Optional.of(
                new HelmChart(
                        HelmProcess.onPath(cli, TIMEOUT),
                        chart,
                        Optional.ofNullable(version),
                        Optional.ofNullable(release),
                        Optional.ofNullable(namespace)));
    }
}
