import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes the CycloneDX bill of materials of an unpacked archive, package or image: {@code Sbom
 * CHECKOUT NAME DIRECTORY OUTPUT}. It lists what the directory contains, and fails for a jar that
 * it cannot identify. The same files give the same bytes.
 */
public final class Sbom {
    private static final Gson JSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

    /** A heading of the licence file in which Vite lists the packages that it bundled. */
    private static final Pattern BUNDLED = Pattern.compile("(?m)^## (\\S+) - (\\S+) \\((.+)\\)$");

    /** Vite omits these from that file, although they add helper code to each bundle. */
    private static final List<String> BUNDLERS = List.of("vite", "rolldown");

    /** How the JDBC driver names the libraries whose classes it includes. */
    private static final Pattern SHADED =
            Pattern.compile("META-INF/licenses/([^/]+)/([^/]+?)-(\\d[^/]*)/.+");

    /** An image's system libraries, and the installers, which have their own SBOM. */
    private static final Pattern LISTED_AS_FILE =
            Pattern.compile("(usr/)?lib(64)?/.*\\.so[.\\d]*|.*\\.(tar\\.gz|zip)");

    private final Path checkout;
    private final Path directory;
    private final JsonObject product;
    private final Map<String, JsonObject> components = new TreeMap<>();

    private Sbom(Path checkout, String name, Path directory) {
        this.checkout = checkout;
        this.directory = directory;
        this.product = object("type", "application", "bom-ref", name, "name", name);
    }

    public static void main(String[] args) throws IOException {
        Sbom sbom = new Sbom(Path.of(args[0]), args[1], Path.of(args[2]));
        try {
            Files.writeString(sbom.directory.resolve(args[3]), JSON.toJson(sbom.document()) + "\n");
        } catch (IllegalStateException e) {
            System.err.println("no SBOM was written: " + e.getMessage());
            System.exit(1);
        }
    }

    private JsonObject document() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted().toList()) {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    describe(file);
                }
            }
        }
        if (!product.has("version")) {
            throw new IllegalStateException(directory + " has no myriarch.jar");
        }
        JsonObject document = object("bomFormat", "CycloneDX", "specVersion", "1.6", "version", 1);
        document.add("metadata", object("component", product));
        document.add("components", JSON.toJsonTree(components.values()));
        document.add(
                "dependencies",
                listOf("ref", product.get("name"), "dependsOn", components.keySet()));
        return document;
    }

    private void describe(Path file) throws IOException {
        String location = location(file);
        if (file.endsWith("myriarch.jar")) {
            describeProduct(file);
        } else if (location.endsWith(".jar") && !file.endsWith("runtime/lib/jrt-fs.jar")) {
            describeLibrary(file);
        } else if (file.endsWith("runtime/release")) {
            String version = find(file, "JAVA_VERSION=\"(.+)\"", file + " has no version").group(1);
            JsonObject java = add("pkg:generic/openjdk@" + version, "openjdk", version, file);
            java.addProperty("type", "platform");
            java.addProperty("cpe", "cpe:2.3:a:oracle:openjdk:" + version + ":*:*:*:*:*:*:*");
            license(java, "GPL-2.0-only WITH Classpath-exception-2.0");
        } else if (location.equals("licenses/glibc/source")) {
            Matcher source = find(file, "glibc (.+)\n.*\n(pkg:.+)", file + " is incomplete");
            license(add(source.group(2), "glibc", source.group(1), file), "LGPL-2.1-or-later");
        } else if (LISTED_AS_FILE.matcher(location).matches()) {
            JsonObject component = object("type", "file", "bom-ref", location, "name", location);
            identify(component, file);
            components.put(location, component);
        }
    }

    private void describeProduct(Path file) throws IOException {
        try (JarFile jar = new JarFile(file.toFile())) {
            Attributes manifest = jar.getManifest().getMainAttributes();
            product.addProperty("version", manifest.getValue("Implementation-Version"));
            String commit = manifest.getValue("Specification-Version");
            product.add("properties", listOf("name", "myriarch:commit", "value", commit));
            license(product, "Apache-2.0");
            identify(product, file);
            for (JarEntry entry : Collections.list(jar.entries())) {
                if (entry.getName().endsWith("/third-party-licenses.txt")) {
                    byte[] list = jar.getInputStream(entry).readAllBytes();
                    describeBundle(new String(list, StandardCharsets.UTF_8), file);
                }
            }
        }
    }

    private void describeBundle(String licences, Path jar) throws IOException {
        BUNDLED.matcher(licences)
                .results()
                .forEach(found -> addNpm(found.group(1), found.group(2), found.group(3), jar));
        JsonObject locked =
                JsonParser.parseString(Files.readString(checkout.resolve("web/package-lock.json")))
                        .getAsJsonObject()
                        .getAsJsonObject("packages");
        for (String name : BUNDLERS) {
            JsonObject bundler = locked.getAsJsonObject("node_modules/" + name);
            addNpm(
                            name,
                            bundler.get("version").getAsString(),
                            bundler.get("license").getAsString(),
                            jar)
                    .addProperty("description", "Only the helper code that it adds to a bundle");
        }
    }

    private void describeLibrary(Path file) throws IOException {
        Matcher published =
                find(
                        checkout.resolve("src/build/third-party-jars.sha256"),
                        sha256(file) + "  (.+)/(.+)/(.+)/.+",
                        location(file)
                                + " has an unknown checksum; after an upgrade, run scripts/tools/jar-checksums");
        String group = published.group(1).replace('/', '.');
        String name = published.group(2);
        String version = published.group(3);
        JsonObject library = addMaven(group, name, version, file);
        identify(library, file);
        Path list = checkout.resolve("docs/develop/dependencies.md");
        String row = Pattern.quote("| " + group + ":" + name + " | ") + "(\\S+)";
        license(library, find(list, row, list + " lacks " + name).group(1));
        // This jar merges two artifacts, and advisories name those.
        if (name.equals("sshd-osgi")) {
            addMaven(group, "sshd-common", version, file);
            addMaven(group, "sshd-core", version, file);
        }
        try (JarFile jar = new JarFile(file.toFile())) {
            jar.stream()
                    .map(entry -> SHADED.matcher(entry.getName()))
                    .filter(Matcher::matches)
                    .forEach(found ->
                            addMaven(found.group(1), found.group(2), found.group(3), file));
        }
    }

    private JsonObject addMaven(String group, String name, String version, Path file) {
        JsonObject library =
                add("pkg:maven/" + group + "/" + name + "@" + version, name, version, file);
        library.addProperty("group", group);
        return library;
    }

    private JsonObject addNpm(String name, String version, String licence, Path file) {
        JsonObject library =
                add("pkg:npm/" + name.replace("@", "%40") + "@" + version, name, version, file);
        license(library, licence);
        return library;
    }

    private JsonObject add(String purl, String name, String version, Path file) {
        return components.computeIfAbsent(
                purl,
                _ -> {
                    JsonObject component = object("type", "library", "bom-ref", purl, "name", name);
                    component.addProperty("version", version);
                    component.addProperty("purl", purl);
                    component.add("evidence", evidence(file));
                    return component;
                });
    }

    /** For a component that is a whole file. */
    private void identify(JsonObject component, Path file) throws IOException {
        component.add("evidence", evidence(file));
        component.add("hashes", listOf("alg", "SHA-256", "content", sha256(file)));
    }

    private JsonObject evidence(Path file) {
        return object("occurrences", listOf("location", location(file)));
    }

    private String location(Path file) {
        return directory.relativize(file).toString().replace('\\', '/');
    }

    private static void license(JsonObject component, String expression) {
        component.add("licenses", listOf("expression", expression));
    }

    private static Matcher find(Path file, String pattern, String problem) throws IOException {
        Matcher matcher = Pattern.compile(pattern).matcher(Files.readString(file));
        if (!matcher.find()) {
            throw new IllegalStateException(problem);
        }
        return matcher;
    }

    private static String sha256(Path file) throws IOException {
        try {
            return HexFormat.of()
                    .formatHex(
                            MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    /** Keeps the order of the keys, unlike {@code Map.of}. */
    private static JsonObject object(Object... keysAndValues) {
        JsonObject object = new JsonObject();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            object.add((String) keysAndValues[i], JSON.toJsonTree(keysAndValues[i + 1]));
        }
        return object;
    }

    /** An array of one object. */
    private static JsonArray listOf(Object... keysAndValues) {
        JsonArray array = new JsonArray();
        array.add(object(keysAndValues));
        return array;
    }
}
