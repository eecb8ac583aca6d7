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
 * Extracts the snapshot of the build on the class path. What the build marks as hidden or
 * deprecated is left out.
 */
final class SnapshotExtractor {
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
        new WebhookExtractor(extractor.product, extractor.snapshot).extract();
        return extractor.snapshot;
    }

    private void addApi() {
        String contract = product.resource("/META-INF/api/openapi.yaml");
        new ApiExtractor(SchemaDocument.parse(contract), snapshot).extract();
    }

    private void addCommands() {
        CommandExtractor commands = new CommandExtractor(snapshot);
        Object noArguments = new String[0];
        commands.extract((CommandLine) product.callStatic("Myriarchd", "commandLine", noArguments));
        commands.addExitCode(
                "command myriarchd", product.constant("FatalErrorHandler", "EXIT_CODE"));
        Object context = product.callStatic("CliContext", "ofProcess");
        commands.extract((CommandLine) product.callStatic("Myrctl", "whole", context));
        for (String program : List.of("MyriarchUpdater", "MyriarchSim")) {
            Object shutdown =
                    ProductClasses.create(
                            product.type("GracefulShutdown"),
                            List.of(Duration.class),
                            Duration.ZERO);
            commands.extract((CommandLine) product.callStatic(program, "commandLine", shutdown));
        }
    }

    private void addSettings() {
        addSettings("myriarchd", product.callStatic("ConfigLoader", "settings"));
        Object reader = product.constant("UpdaterSettings", "READER");
        addSettings("myriarch-updater", call(reader, "settings"));
    }

    private void addSettings(String program, Object settings) {
        for (Object setting : list(settings)) {
            String name = "setting " + program + " " + call(setting, "path");
            addSetting(name, (String) call(setting, "type"), (String) call(setting, "variable"));
            snapshot.add(name, Map.of(Snapshot.DEFAULT, (String) call(setting, "fallback")));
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
        Path file = ServerFiles.write(directory, directory + "/", dsn);
        Object production = product.constant("app.serverconfig.Mode", "PRODUCTION");
        Object config = product.callStatic("ConfigFiles", "load", production, Optional.of(file));
        try (AutoCloseable server =
                (AutoCloseable)
                        product.callStatic(
                                "ProductionServer", "start", config, InstantSource.system())) {
            addMetrics(call(server, "metrics"));
        }
        Object simulator = ProductClasses.create(product.type("SimMetrics"), List.of());
        addMetrics(ProductClasses.field(simulator, "registry"));
    }

    private void addMetrics(Object registry) {
        for (Object metric : list(call(registry, "definitions"))) {
            String name = "metric " + call(metric, "name");
            String help = (String) call(metric, "help");
            if (help.startsWith("Deprecated")) {
                continue;
            }
            snapshot.add(name, Map.of("type", (String) call(call(metric, "type"), "text")));
            list(call(metric, "labels")).stream()
                    .filter(label -> !help.contains("label " + label + " is deprecated"))
                    .forEach(label -> snapshot.add(name + " label " + label));
        }
    }
}
