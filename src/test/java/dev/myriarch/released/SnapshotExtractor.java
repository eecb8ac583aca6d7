package dev.myriarch.released;

import static dev.myriarch.released.ProductClasses.call;
import static dev.myriarch.released.SchemaDocument.list;
import static dev.myriarch.released.SchemaDocument.map;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/**
 * Extracts the snapshot of the build on the class path. A program that the build does not have is
 * left out; for the current build, the comparison then reports it as gone.
 */
final class SnapshotExtractor {
    /** The type that a deprecated setting accepts, by the form of its conversion. */
    private static final Map<String, String> CONVERTED_TYPES =
            Map.of(
                    "DEV_USER",
                    "text",
                    "ROLE_BY_GROUP",
                    "map",
                    "URL_PREFIXES",
                    "list",
                    "HOSTS_BY_SECRET",
                    "map");

    private final ProductClasses product;
    private final Snapshot snapshot = new Snapshot();

    private SnapshotExtractor(ProductClasses product) {
        this.product = product;
    }

    /** Arguments: a working directory, a database DSN, and the file to write. */
    public static void main(String[] arguments) throws Exception {
        Files.writeString(
                Path.of(arguments[2]), extract(Path.of(arguments[0]), arguments[1]).text());
    }

    /**
     * @param dsn of a database for the server, which registers its metrics when it starts
     */
    static Snapshot extract(Path directory, String dsn) throws Exception {
        SnapshotExtractor extractor = new SnapshotExtractor(ProductClasses.onClassPath());
        extractor.addApi();
        extractor.addCommands();
        extractor.addSettings();
        extractor.addGitOps();
        extractor.addMetrics(directory, dsn);
        if (extractor.product.has("WebhookSignature")) {
            new WebhookExtractor(extractor.product, extractor.snapshot).extract();
        }
        return extractor.snapshot;
    }

    private void addApi() {
        String contract = product.resource("/META-INF/api/openapi.yaml");
        new ApiExtractor(SchemaDocument.parse(contract), snapshot).extract();
    }

    private void addCommands() {
        CommandExtractor commands = new CommandExtractor(snapshot);
        // The first release builds the command line without looking at the arguments.
        boolean isFirstRelease = !product.has("FatalErrorHandler");
        Object[] noArguments = isFirstRelease ? new Object[0] : new Object[] {new String[0]};
        commands.extract((CommandLine) product.callStatic("Myriarchd", "commandLine", noArguments));
        if (!isFirstRelease) {
            commands.addExitCode(
                    "command myriarchd", product.constant("FatalErrorHandler", "EXIT_CODE"));
        }
        Object surroundings = product.callStatic("CliContext|Surroundings", "ofProcess");
        commands.extract((CommandLine) product.callStatic("Myrctl", "whole", surroundings));
        for (String program : List.of("MyriarchUpdater", "MyriarchSim")) {
            if (product.has(program)) {
                Object ending =
                        ProductClasses.create(
                                product.type("GracefulShutdown|base.Ending"),
                                List.of(Duration.class),
                                Duration.ZERO);
                commands.extract((CommandLine) product.callStatic(program, "commandLine", ending));
            }
        }
        for (String program : List.of("Myriarchd", "Myrctl", "MyriarchUpdater", "MyriarchSim")) {
            if (product.has(program)) {
                snapshot.add("main class " + product.type(program).getName());
            }
        }
    }

    private void addSettings() {
        addSettings("myriarchd", product.callStatic("ConfigLoader", "settings"));
        if (product.has("SettingAlias")) {
            addDeprecatedSettings();
        }
        if (product.has("UpdaterSettings")) {
            Object reader = product.constant("UpdaterSettings", "READER");
            addSettings("myriarch-updater", call(reader, "settings"));
        }
    }

    private void addSettings(String program, Object settings) {
        for (Object setting : list(settings)) {
            String name = "setting " + program + " " + call(setting, "path");
            addSetting(name, (String) call(setting, "type"), (String) call(setting, "variable"));
            snapshot.add(name, Map.of(Snapshot.DEFAULT, (String) call(setting, "fallback")));
        }
    }

    /** A renamed setting has the type and the default of its replacement. */
    private void addDeprecatedSettings() {
        Object environment = product.callStatic("ServerEnvironment", "of", Map.of());
        for (Object alias : list(product.constant("SettingAlias", "ALL"))) {
            Object name = call(alias, "name");
            String type = CONVERTED_TYPES.get(call(alias, "form").toString());
            if (type == null) {
                String replacement = "setting myriarchd " + call(alias, "replacement");
                type = snapshot.attribute(replacement, "type").orElse("unknown");
                snapshot.attribute(replacement, Snapshot.DEFAULT)
                        .ifPresent(fallback ->
                                snapshot.add(
                                        "setting myriarchd " + name,
                                        Map.of(Snapshot.DEFAULT, fallback)));
            }
            boolean hasVariable = (Boolean) call(alias, "hasVariable");
            addSetting(
                    "setting myriarchd " + name,
                    type,
                    hasVariable ? (String) call(environment, "variable", name) : "");
        }
    }

    private void addSetting(String name, String type, String variable) {
        Map<String, String> attributes = Direction.INPUT.attributes(false);
        attributes.put("type", type);
        if (!variable.isEmpty()) {
            attributes.put("variable", variable);
        }
        snapshot.add(name, attributes);
    }

    private void addGitOps() {
        SchemaDocument schema = product.document(product.callStatic("ObjectSchema", "ofAllKinds"));
        for (Object kind : list(schema.root().get("oneOf"))) {
            String name =
                    map(kind).get("$ref") instanceof String reference
                            ? reference.substring(reference.lastIndexOf('/') + 1)
                            : "sample-without-kind";
            schema.add(snapshot, "gitops " + name, kind, Direction.INPUT, false);
        }
        list(product.callStatic("IssueCode", "codes"))
                .forEach(code -> snapshot.add("issue code " + code));
    }

    private void addMetrics(Path directory, String dsn) throws Exception {
        Files.createDirectories(directory.resolve("repository"));
        Path file = ServerFiles.write(directory, directory + "/", dsn, snapshot);
        Object production = product.constant("app.serverconfig.Mode|config.Mode", "PRODUCTION");
        Object config = product.callStatic("ConfigFiles", "load", production, Optional.of(file));
        try (AutoCloseable server =
                (AutoCloseable)
                        product.callStatic(
                                "ProductionServer", "start", config, InstantSource.system())) {
            addMetrics(call(server, "metrics"));
        }
        if (product.has("SimMetrics")) {
            Object simulator = ProductClasses.create(product.type("SimMetrics"), List.of());
            addMetrics(ProductClasses.field(simulator, "registry"));
        }
    }

    private void addMetrics(Object registry) {
        for (Object metric : list(call(registry, "definitions"))) {
            String name = "metric " + call(metric, "name");
            snapshot.add(name, Map.of("type", (String) call(call(metric, "type"), "text")));
            list(call(metric, "labels")).forEach(label -> snapshot.add(name + " label " + label));
        }
    }
}
