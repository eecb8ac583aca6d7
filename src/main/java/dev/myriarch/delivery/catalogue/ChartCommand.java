package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.entry.ChartMode;
import dev.myriarch.fleet.blueprint.entry.ChartNeeds;
import dev.myriarch.lib.base.output.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes the Helm command that installs or upgrades collectors, for Bash and Zsh. Secrets go from
 * the user's environment through pipes, so they are in no file, argument or shell history. Not
 * thread-safe.
 */
public final class ChartCommand {
    /** Where {@code myrctl init --kubernetes} writes the values, from the repository's root. */
    public static final String VALUES_FILE = "kubernetes/values.yaml";

    private static final String TOKEN = "MYRIARCH_ENROLLMENT_TOKEN";
    private static final String CHART = "myriarch-collector";
    private static final Pattern RELEASED_BY =
            Pattern.compile("https://github\\.com/([\\w-]+)/[\\w.-]+");

    private final String release;
    private final List<String> options = new ArrayList<>();
    private final SortedSet<String> variables = new TreeSet<>(List.of(TOKEN));

    ChartCommand(String release) {
        this.release = release;
    }

    /** For the three workloads of {@code myrctl init --kubernetes}. */
    public static ChartCommand ofStarter(String valuesFile) {
        ChartCommand command = new ChartCommand(CHART);
        command.options.add("-f " + ShellWords.quote(valuesFile));
        return command;
    }

    /** Sets a value that Helm must not read as a number or a list. */
    void set(String key, String value) {
        String escaped =
                value.replace("\\", "\\\\").replace(",", "\\,").replaceFirst("^\\{", "\\\\{");
        options.add("--set-string " + ShellWords.quote(key + "=" + escaped));
    }

    void setList(String key, List<String> names) {
        String json =
                names.stream()
                        .map(name -> '"' + name + '"')
                        .collect(Collectors.joining(",", "[", "]"));
        options.add("--set-json " + ShellWords.quote(key + "=" + json));
    }

    void enable(ChartNeeds.Preset preset) {
        options.add("--set presets.%s.enabled=true".formatted(preset.name()));
    }

    /** Passes a variable to one workload of the starter. */
    public void secret(ChartMode mode, String variable) {
        secret("workloads.%s.".formatted(mode.text()), variable);
    }

    void secret(String prefix, String variable) {
        variables.add(variable);
        options.add(piped(prefix + "secretEnv." + variable, variable));
    }

    /** What the user exports before running it. */
    public List<String> variables() {
        return List.copyOf(variables);
    }

    public String text() {
        Package build = ChartCommand.class.getPackage();
        List<String> lines = new ArrayList<>();
        lines.add(
                "helm upgrade --install %s %s"
                        .formatted(
                                release,
                                chart(
                                        Objects.requireNonNullElse(
                                                build.getImplementationVendor(), ""),
                                        Objects.requireNonNullElse(
                                                build.getImplementationVersion(), ""))));
        lines.add("--namespace telemetry --create-namespace --wait --timeout 30m");
        lines.addAll(options);
        lines.add(piped("token.value", TOKEN));
        return String.join(" \\\n  ", lines);
    }

    /**
     * The release workflow pushes the chart to its owner's registry. A build from source has only
     * the directory in its checkout.
     */
    static String chart(String repository, String version) {
        Matcher released = RELEASED_BY.matcher(repository);
        return released.matches()
                ? "oci://ghcr.io/%s/charts/%s --version %s"
                        .formatted(
                                released.group(1).toLowerCase(Locale.ROOT),
                                CHART,
                                ShellWords.quote(version))
                : "\"${MYRIARCH_CHECKOUT:?the directory with the source of myriarch}\"/deploy/charts/"
                        + CHART;
    }

    private static String piped(String key, String variable) {
        return "--set-file %s=<(printenv %s)".formatted(key, variable);
    }
}
