package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.platform.gen.view.ArtifactListView;
import dev.myriarch.platform.gen.view.ArtifactView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** The actions on collector packages. */
@Command(
        name = "artifact",
        description = "Manages the collector packages on the server.",
        footer = {"", ActionOptions.EXIT_CODES},
        synopsisSubcommandLabel = "ACTION",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class ArtifactCommand {
    private final CliContext cli;

    public ArtifactCommand(CliContext cli) {
        this.cli = cli;
    }

    @Command(
            name = "prefetch",
            description = "Downloads a version to the server before hosts need it.")
    int prefetch(
            @Parameters(paramLabel = "DISTRIBUTION", description = "Such as otelcol-contrib.")
                    String distribution,
            @Parameters(paramLabel = "VERSION", description = "Collector version.") String version,
            @Option(
                            names = "--platform",
                            paramLabel = "OS/ARCH",
                            description =
                                    "Such as linux/amd64; repeatable (default: the platforms that fleets need).")
                    @Nullable List<String> platforms,
            @Mixin ActionOptions options) {
        Map<String, Value> body = new LinkedHashMap<>();
        body.put("distribution", Value.of(distribution));
        body.put("version", Value.of(version));
        if (platforms != null) {
            body.put("platforms", Value.ofTexts(platforms));
        }
        return options.run(
                cli,
                client -> client.post(ArtifactListView.PREFETCH_ARTIFACTS, Map.of(), body),
                ArtifactCommand::states);
    }

    /** A line for each file. The server responds before its downloads end. */
    static String states(ArtifactListView response) {
        return response.items().stream()
                .map(ArtifactCommand::state)
                .map(OutputText::plain)
                .collect(Collectors.joining("\n"));
    }

    private static String state(ArtifactView artifact) {
        String detail =
                switch (artifact.status()) {
                    case "ready" -> "";
                    case "failed" -> ": " + artifact.error();
                    default -> "; the Artifacts page shows the result";
                };
        return artifact.filename() + ": " + artifact.status() + detail;
    }
}
