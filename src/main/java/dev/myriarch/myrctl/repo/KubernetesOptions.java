package dev.myriarch.myrctl.repo;

import dev.myriarch.delivery.catalogue.AdditionRequest;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.CountTemplate;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.lib.http.tls.CaBundle;
import dev.myriarch.lib.http.tls.PemFile;
import dev.myriarch.lib.http.tls.TlsFileException;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FileErrors;
import dev.myriarch.myrctl.cli.InputFiles;
import dev.myriarch.myrctl.cli.OutputText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code myrctl init --kubernetes}. */
final class KubernetesOptions {
    private static final Pattern SERVER =
            Pattern.compile(
                    "(https|wss)://((?:[\\w.-]+|\\[[0-9a-fA-F:.]+])(?::[0-9]{1,5})?(?:/[\\w.~-]++)*+)/?");
    private static final Pattern CLUSTER = Pattern.compile("[A-Za-z0-9][\\w.-]{0,62}");
    private static final int MAX_CA_BYTES = 256 * 1024;

    @Option(
            names = "--kubernetes",
            description =
                    "Writes fleets for node agents, a cluster collector and gateways, and their Helm values,"
                            + " instead of the fleet of Linux hosts. Both fit into one repository.")
    private boolean enabled;

    @Option(
            names = "--server",
            paramLabel = "URL",
            description =
                    "With --kubernetes: the server's public https URL, or its wss URL for agents (default: MYRCTL_SERVER).")
    private @Nullable String server;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description =
                    "With --kubernetes: PEM file with the server's private CA. Its certificates go into the values.")
    private @Nullable Path caFile;

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "With --kubernetes: k8s.cluster.name of all data (default: main).")
    private @Nullable String cluster;

    @Option(
            names = "--destination",
            paramLabel = "ENTRY",
            description =
                    "With --kubernetes: catalogue entry to which the gateways send. Repeatable. Default:"
                            + " otlp-grpc to --gateway.")
    private List<String> destinations = new ArrayList<>();

    @Option(
            names = "--param",
            paramLabel = "KEY=VALUE",
            description =
                    "With --destination: one of its parameters. With several destinations, prefix the key, as in"
                            + " lokiEndpoint. Repeatable.")
    private Map<String, String> values = new LinkedHashMap<>();

    /**
     * @throws CommandException when other options are given without it
     */
    boolean isEnabled() {
        if (!enabled
                && (server != null
                        || caFile != null
                        || cluster != null
                        || !destinations.isEmpty()
                        || !values.isEmpty())) {
            throw CommandException.trouble(
                    "--server, --ca-file, --cluster, --destination and --param need --kubernetes");
        }
        return enabled;
    }

    /**
     * @param gateway the destination if none is named
     */
    KubernetesStarter.Settings settings(CliContext cli, String gateway) {
        if (!gateway.equals(InitCommand.EXAMPLE_GATEWAY) && !destinations.isEmpty()) {
            throw CommandException.trouble("give either --gateway or --destination");
        }
        if (destinations.isEmpty() && !values.isEmpty()) {
            throw CommandException.trouble("--param needs --destination");
        }
        if (cluster != null && !CLUSTER.matcher(cluster).matches()) {
            throw CommandException.trouble(
                    "--cluster must have up to 63 letters, digits, dots, hyphens and underscores");
        }
        return new KubernetesStarter.Settings(
                Optional.ofNullable(server)
                        .or(() -> cli.variable("MYRCTL_SERVER"))
                        .map(KubernetesOptions::endpoint),
                Optional.ofNullable(caFile).map(file -> certificates(cli, file)),
                cluster == null ? "main" : cluster,
                destinations.isEmpty()
                        ? List.of(
                                request(
                                        Catalogue.bundled().entry("otlp-grpc"),
                                        Map.of("endpoint", gateway)))
                        : requests());
    }

    private static String endpoint(String url) {
        Matcher parts = SERVER.matcher(url);
        if (!parts.matches()) {
            throw CommandException.trouble(
                    "the server's URL must be like https://myriarch.example.com, because pods send their token there; set it with --server");
        }
        return "wss://" + parts.group(2) + (parts.group(1).equals("https") ? "/v1/opamp" : "");
    }

    /**
     * Encodes them anew, so that nothing else in the file, such as a key, reaches the repository.
     */
    private static String certificates(CliContext cli, Path file) {
        String shown = OutputText.plain(cli.shown(file));
        try (InputStream in = InputFiles.open(cli, file)) {
            byte[] content = in.readNBytes(MAX_CA_BYTES + 1);
            if (content.length > MAX_CA_BYTES
                    || new String(content, StandardCharsets.ISO_8859_1).contains("PRIVATE KEY")) {
                throw CommandException.trouble(
                        "--ca-file %s must hold only certificates, and at most 256 KiB"
                                .formatted(shown));
            }
            return new CaBundle(
                            PemFile.read(file, new ByteArrayInputStream(content)).certificates())
                    .pem();
        } catch (IOException e) {
            throw CommandException.trouble(
                    "--ca-file %s cannot be read: %s".formatted(shown, FileErrors.of(e)));
        } catch (TlsFileException _) {
            throw CommandException.trouble(
                    "--ca-file %s is not a PEM file with certificates".formatted(shown));
        }
    }

    private List<AdditionRequest> requests() {
        Map<String, String> left = new LinkedHashMap<>(values);
        List<AdditionRequest> requests = new ArrayList<>();
        for (String name : destinations) {
            CatalogueEntry entry = Catalogue.bundled().entry(name);
            if (entry.category() != CatalogueEntry.Category.DESTINATION
                    || entry.name().equals(CountTemplate.ENTRY)) {
                throw CommandException.trouble(
                        "%s is not a destination; \"myrctl add\" lists them"
                                .formatted(entry.name()));
            }
            Map<String, String> own = new HashMap<>(values);
            if (destinations.size() > 1) {
                InstanceName instance = new InstanceName(entry.name());
                own.keySet()
                        .retainAll(
                                entry.parameters().stream()
                                        .map(each -> instance.parameter(each.name()))
                                        .toList());
            }
            left.keySet().removeAll(own.keySet());
            requests.add(request(entry, own));
        }
        if (!left.isEmpty()) {
            throw CommandException.trouble(
                    "no destination has the parameter %s; with several, prefix it with the entry's name, as in lokiEndpoint"
                            .formatted(OutputText.plain(left.keySet().iterator().next())));
        }
        return requests;
    }

    private static AdditionRequest request(CatalogueEntry entry, Map<String, String> values) {
        return new AdditionRequest(
                entry, "kubernetes-gateway", new InstanceName(entry.name()), values, List.of());
    }
}
