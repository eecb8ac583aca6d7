package dev.myriarch.updater;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.DistributionNames;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.updater.host.ServiceHealth;
import dev.myriarch.updater.install.InstalledState;
import dev.myriarch.updater.install.Progress;
import dev.myriarch.updater.install.StoredState;
import dev.myriarch.updater.settings.UpdaterSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** What is installed, how the last update went, and how it stands with the server. */
@Command(
        name = "status",
        description = {
            "Shows what is installed, how the last update went, and whether the server is connected.",
            "Exit codes: 0 connected and the collector is healthy, 1 otherwise."
        },
        mixinStandardHelpOptions = true)
final class StatusCommand implements Callable<Integer> {
    @Mixin private final SettingsOption settings = new SettingsOption();

    @Option(names = "--json", description = "Prints JSON.")
    private boolean json;

    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        UpdaterSettings loaded = settings.load().settings();
        InstalledState installed =
                StoredState.read(
                        HostInstallation.versions(loaded.update().place()), loaded.stateDir());
        StateFolder.Connection connection = new StateFolder(loaded.stateDir()).connection();
        Map<String, Progress> hostPackages = hostPackages(loaded);
        Optional<String> unhealthy = healthProblem(loaded);
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        if (json) {
            Map<String, Value> all = new LinkedHashMap<>();
            all.put("installed", StoredState.toValue(installed));
            all.put("connection", connection.toValue());
            if (!hostPackages.isEmpty()) {
                Map<String, Value> attempts = new LinkedHashMap<>();
                hostPackages.forEach((name, last) -> attempts.put(name, StoredState.toValue(last)));
                all.put("hostPackageAttempts", new Value.Mapping(attempts));
            }
            unhealthy.ifPresent(problem -> all.put("healthProblem", Value.of(problem)));
            out.println(Json.write(new Value.Mapping(all)));
        } else {
            print(installed, connection, out);
            if (installed.attempt().isEmpty() && hostPackages.isEmpty()) {
                out.println("update:     none yet");
            }
            hostPackages.forEach((name, last) -> print("update:     " + name + " ", last, out));
            unhealthy.ifPresent(problem -> out.println("unhealthy:  " + problem));
        }
        out.flush();
        boolean works = installed.attempt().map(Progress::isHealthy).orElse(true);
        return works && unhealthy.isEmpty() && connection.isOpen() ? 0 : 1;
    }

    /** The last attempt of each allowed host package that has one. */
    private static Map<String, Progress> hostPackages(UpdaterSettings settings) throws IOException {
        Map<String, Progress> attempts = new LinkedHashMap<>();
        for (HostPackage each : settings.host().allow()) {
            StoredState.lastAttempt(HostPackageHandlers.stateDir(settings, each))
                    .ifPresent(last -> attempts.put(each.text(), last));
        }
        return attempts;
    }

    /** Asks only the health URLs: in a container there is no service manager to ask. */
    private static Optional<String> healthProblem(UpdaterSettings settings) {
        return new ServiceHealth(
                        Optional::empty,
                        settings.update().health(),
                        Outbound.ofHost(Optional.empty(), Optional.empty()).http())
                .problem();
    }

    private static void print(
            InstalledState installed, StateFolder.Connection connection, PrintWriter out) {
        out.println(
                "collector:  " + (installed.version().isEmpty() ? "none" : installed.version()));
        if (!List.of("", DistributionNames.DEFAULT).contains(installed.distribution())) {
            out.println("build:      " + installed.distribution());
        }
        out.println("connection: " + connection.text());
        installed.attempt().ifPresent(last -> print("update:     ", last, out));
    }

    private static void print(String heading, Progress latest, PrintWriter out) {
        out.println(
                "%s%s → %s, %s, started %s"
                        .formatted(
                                heading,
                                latest.from().isEmpty() ? "none" : latest.from(),
                                latest.version(),
                                latest.phase(),
                                latest.startedAt()));
        latest.steps()
                .forEach((step, each) ->
                        out.println(
                                "  %-13s %s %s"
                                        .formatted(step.text(), each.state().text(), each.error())
                                        .stripTrailing()));
        if (!latest.error().isEmpty()) {
            out.println("error:      " + latest.error());
        }
    }
}
