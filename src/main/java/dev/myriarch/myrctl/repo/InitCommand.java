package dev.myriarch.myrctl.repo;

import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.names.BuildCommit;
import dev.myriarch.lib.base.names.DefaultCollector;
import dev.myriarch.lib.base.names.HostSecretNames;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FileErrors;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a small repository to begin with. */
@Command(
        name = "init",
        description = {
            "Writes a small valid repository and the files that check it in CI. Never overwrites.",
            "Exit codes: 0 written, 1 a file already exists, 2 usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class InitCommand implements Callable<Integer> {
    private static final String TEMPLATES = "/dev/myriarch/myrctl/init/";
    private static final String BLUEPRINT = "gitops/blueprints/linux-host.yaml";
    private static final String FLEET = "gitops/fleets/linux-hosts.yaml";

    /** In a folder of their own, because the YAML of CI systems beside them would be read, too. */
    private static final List<String> FILES =
            List.of(
                    BLUEPRINT,
                    FLEET,
                    "gitops/policies/default.yaml",
                    "gitops/policies/checked.yaml",
                    "gitops/samples/agents/linux.yaml",
                    "gitops/samples/tests/linux-host.yaml");

    /** The placeholder in the sample agent. */
    private static final String VERSION = "COLLECTOR_VERSION";

    /** The endpoint in the fleet's template. */
    static final String EXAMPLE_GATEWAY = "gateway.example.com:4317";

    /** The collector resolves it on each host. It may have a default. */
    private static final String VARIABLE = "\\$\\{env:[A-Za-z_]\\w{0,127}(?::-[\\w.:-]{1,260})?}";

    private static final String HOST =
            "(?:\\w|" + VARIABLE + ")(?:[\\w.-]|" + VARIABLE + "){0,252}|\\[[0-9a-fA-F:.]{2,45}]";
    private static final Pattern HOST_AND_PORT =
            Pattern.compile(VARIABLE + "|(?:" + HOST + "):(?:([1-9][0-9]{0,4})|" + VARIABLE + ")");
    private static final int MAX_PORT = 65_535;

    private final CliContext cli;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "DIR",
            description = "Directory to write to, created if needed (default: the current one).")
    private Path folder = Path.of("");

    @Option(
            names = "--ci",
            paramLabel = "github|gitlab|gitea|forgejo|none",
            description = "Which CI checks the repository (default: ${DEFAULT-VALUE}).")
    private Ci ci = Ci.none;

    @Option(
            names = "--gateway",
            paramLabel = "HOST:PORT",
            description =
                    "Where collectors send their data, by OTLP over gRPC with TLS. May contain '$${env:NAME}' (default: ${DEFAULT-VALUE}).")
    private String gateway = EXAMPLE_GATEWAY;

    @Option(
            names = "--host-secrets",
            description =
                    "References the gateway's token as the host secret gateway-token, which the server rotates, instead of a variable.")
    private boolean usesHostSecrets;

    @Option(
            names = "--collector-version",
            paramLabel = "VERSION",
            description =
                    "The collector that the server installs on the fleet's hosts, such as "
                            + DefaultCollector.RECOMMENDED
                            + ". \"Add a host\" needs it (default: the server manages no version).")
    private @Nullable String collectorVersion;

    @Mixin private final KubernetesOptions kubernetes = new KubernetesOptions();

    /** Lower case, because picocli shows and reads the names. */
    @SuppressWarnings("MemberName")
    public enum Ci {
        github(".github/workflows/myrctl.yaml"),
        gitlab(".gitlab-ci.yml"),
        gitea(".gitea/workflows/myrctl.yaml"),
        forgejo(".forgejo/workflows/myrctl.yaml"),
        none("");

        private final String file;

        Ci(String file) {
            this.file = file;
        }
    }

    public InitCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        Matcher address = HOST_AND_PORT.matcher(gateway);
        if (!address.matches()
                || (address.group(1) != null && Integer.parseInt(address.group(1)) > MAX_PORT)) {
            throw CommandException.trouble(
                    "--gateway must be a host and a port without a scheme, such as "
                            + EXAMPLE_GATEWAY
                            + ", or a variable in single quotes, such as '${env:GATEWAY_ENDPOINT}'");
        }
        if (kubernetes.isEnabled() && usesHostSecrets) {
            throw CommandException.trouble("pods get no host secrets; omit --host-secrets");
        }
        if (kubernetes.isEnabled() && collectorVersion != null) {
            throw CommandException.trouble(
                    "the chart sets the version of pods; omit --collector-version");
        }
        if (kubernetes.isEnabled()) {
            return writeKubernetes();
        }
        SequencedMap<String, byte[]> files = new LinkedHashMap<>();
        FILES.forEach(file -> files.put(file, content(file)));
        writeAll(files);
        cli.out()
                .println(
                        "next: run \"myrctl validate %s\""
                                .formatted(cli.shown(folder.resolve("gitops"))));
        return 0;
    }

    private int writeKubernetes() {
        KubernetesStarter.Result starter;
        try {
            starter = KubernetesStarter.build(kubernetes.settings(cli, gateway));
        } catch (MyriarchException e) {
            throw CommandException.trouble(OutputText.plain(String.valueOf(e.getMessage())));
        }
        SequencedMap<String, byte[]> files = new LinkedHashMap<>();
        starter.files()
                .forEach((file, text) -> files.put(file, text.getBytes(StandardCharsets.UTF_8)));
        writeAll(files);
        starter.notes().forEach(note -> cli.out().println("note: " + note));
        String where =
                cli.shown(folder).isEmpty() ? "" : " in " + OutputText.plain(cli.shown(folder));
        cli.out()
                .print(
                        "next: commit and push. Then export %s, and run%s:\n%s"
                                .formatted(
                                        String.join(" and ", starter.command().variables()),
                                        where,
                                        starter.command().text().indent(2)));
        return 0;
    }

    /** Writes the files and the CI workflow, or nothing if one of them exists. */
    private void writeAll(SequencedMap<String, byte[]> files) {
        Path root = cli.resolve(folder);
        if (!ci.file.isEmpty()) {
            files.put(ci.file, workflow());
        }
        for (String file : files.keySet()) {
            if (Files.exists(root.resolve(file), LinkOption.NOFOLLOW_LINKS)) {
                throw CommandException.negative(
                        "%s already exists; nothing was written"
                                .formatted(cli.shown(folder.resolve(file))));
            }
        }
        files.forEach((file, content) -> {
            write(root.resolve(file), content);
            cli.out().println("created " + cli.shown(folder.resolve(file)));
        });
        if (!ci.file.isEmpty()) {
            printCiSettings();
        }
        if (gateway.contains("${")) {
            cli.out()
                    .println(
                            "note: define the variables of %s %s"
                                    .formatted(
                                            gateway,
                                            kubernetes.isEnabled()
                                                    ? "under env in kubernetes/values.yaml"
                                                    : "in the collector's environment on each host"));
        }
    }

    /**
     * Gitea and Forgejo run GitHub's workflow, without its merge queue. Their users have no type;
     * the user of a job's token has the ID -2.
     */
    private byte[] workflow() {
        String text =
                new String(
                        resource(ci == Ci.gitlab ? ci.file : Ci.github.file),
                        StandardCharsets.UTF_8);
        if (ci == Ci.gitea || ci == Ci.forgejo) {
            text =
                    text.replace(Ci.github.file, ci.file)
                            .replace("  merge_group:\n", "")
                            .replace(".user.type == \"Bot\"", ".user.id == -2");
        }
        return text.replace(
                        "MYRCTL_REPOSITORY: \"",
                        "MYRCTL_REPOSITORY: \"" + ownRepository().orElse(""))
                .replace("MYRCTL_COMMIT: \"", "MYRCTL_COMMIT: \"" + ownCommit().orElse(""))
                .getBytes(StandardCharsets.UTF_8);
    }

    private void printCiSettings() {
        String note = "note: in %s, set ".formatted(cli.shown(folder.resolve(ci.file)));
        String secret = ci == Ci.gitlab ? "masked variable" : "secret";
        if (ownRepository().isEmpty()) {
            cli.out()
                    .println(
                            note
                                    + "MYRCTL_REPOSITORY to the https URL of myriarch's Git repository; a private one needs the "
                                    + secret
                                    + " MYRCTL_SOURCE_TOKEN");
        }
        if (ownCommit().isEmpty()) {
            cli.out()
                    .println(
                            note
                                    + "MYRCTL_COMMIT to the commit that \"myriarchd --build-info\" prints");
        }
        cli.out()
                .println(
                        "note: for a plan of each change, set MYRCTL_SERVER and the "
                                + secret
                                + " MYRCTL_TOKEN");
        if (ci == Ci.gitlab) {
            cli.out().println("note: for comments, set the masked variable MYRCTL_GITLAB_TOKEN");
        }
    }

    /** Only a release names its repository. */
    private static Optional<String> ownRepository() {
        return Optional.ofNullable(InitCommand.class.getPackage().getImplementationVendor())
                .filter(url -> url.matches("https://[\\w.:/-]+"));
    }

    /** Empty for a build with local changes, which CI cannot fetch. */
    private static Optional<String> ownCommit() {
        return BuildCommit.current().filter(commit -> commit.matches("[0-9a-f]{40}"));
    }

    private byte[] content(String file) {
        if (file.equals(BLUEPRINT) && usesHostSecrets) {
            return new String(resource(file), StandardCharsets.UTF_8)
                    .replaceFirst(
                            "(?s)the collector reads this from its environment\\..*?\\$\\{env:GATEWAY_TOKEN}",
                            Matcher.quoteReplacement(
                                    "list gateway-token in the server's hosts.secrets.\n"
                                            + "          Authorization: Bearer "
                                            + HostSecretNames.reference("gateway-token")))
                    .getBytes(StandardCharsets.UTF_8);
        }
        if (file.equals(FLEET)) {
            // Without quotes, YAML reads the bracket of an IPv6 address as the start of a list.
            String value = gateway.startsWith("[") ? '"' + gateway + '"' : gateway;
            return new String(resource(file), StandardCharsets.UTF_8)
                    .replace(EXAMPLE_GATEWAY, value)
                    .concat(version().map(InitCommand::versionFields).orElse(""))
                    .getBytes(StandardCharsets.UTF_8);
        }
        // Without a version in Git, hosts can have the installers' default, so the sample has it.
        return resource(file, version().orElse(DefaultCollector.VERSION));
    }

    private Optional<String> version() {
        return Optional.ofNullable(collectorVersion)
                .map(text ->
                        SemanticVersion.parse(text)
                                .orElseThrow(() ->
                                        CommandException.trouble(
                                                "--collector-version must be a version such as "
                                                        + DefaultCollector.RECOMMENDED))
                                .toString());
    }

    private static String versionFields(String version) {
        return """
        # New hosts install this version, and a commit that changes it upgrades the others.
        collector: {version: %s}
        update: {executor: updater}
        """
                .formatted(version)
                .indent(2);
    }

    static byte[] resource(String file) {
        return resource(file, DefaultCollector.RECOMMENDED);
    }

    /** Reads a template. Resource names omit leading dots, which would hide them in the sources. */
    private static byte[] resource(String file, String version) {
        String name = TEMPLATES + file.replace("/.", "/").replaceFirst("^\\.", "");
        try (InputStream in = InitCommand.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the resource %s is missing".formatted(name));
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace(VERSION, version)
                    .getBytes(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be read from the program: %s".formatted(name, FileErrors.of(e)));
        }
    }

    static void write(Path file, byte[] content) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.write(file, content, StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException e) {
            throw CommandException.negative("%s already exists".formatted(file));
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be written: %s".formatted(file, FileErrors.of(e)));
        }
    }
}
