package dev.myriarch.released;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Reflective access to the build on the class path. The extractors link against no class of the
 * product, so that the same code reads a release and the current build.
 */
record ProductClasses(List<String> names) {
    static ProductClasses onClassPath() throws IOException {
        Path location;
        try {
            Class<?> server = Class.forName("dev.myriarch.app.Myriarchd");
            location = Path.of(server.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (ClassNotFoundException | URISyntaxException e) {
            throw new IllegalStateException("no build of myriarch is on the class path", e);
        }
        if (Files.isDirectory(location)) {
            return below(location);
        }
        try (FileSystem jar = FileSystems.newFileSystem(location)) {
            return below(jar.getPath("/"));
        }
    }

    private static ProductClasses below(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return new ProductClasses(
                    files.map(file -> root.relativize(file).toString())
                            .filter(file -> file.endsWith(".class"))
                            .map(file ->
                                    file.replaceAll("\\.class$", "").replaceAll("[/\\\\]", "."))
                            .toList());
        }
    }

    /**
     * The class of this simple name, in whichever package the build has it. A renamed class is
     * given as {@code Current|Released}.
     */
    Class<?> type(String simpleName) {
        List<String> matches = matches(simpleName);
        if (matches.size() != 1) {
            throw new IllegalStateException(
                    "expected one class named %s, found %s; after a rename, update the extractor"
                            .formatted(simpleName, matches));
        }
        try {
            return Class.forName(matches.getFirst());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<String> matches(String simpleName) {
        return Arrays.stream(simpleName.split("[|]"))
                .flatMap(each -> names.stream().filter(name -> name.endsWith("." + each)))
                .toList();
    }

    /** A static field. */
    Object constant(String simpleName, String name) {
        return field(type(simpleName), name);
    }

    /** A static method. */
    Object callStatic(String simpleName, String name, Object... arguments) {
        return call(type(simpleName), name, arguments);
    }

    /** A field of an object, or a static one of a class. */
    static Object field(Object target, String name) {
        try {
            Field field = classOf(target).getDeclaredField(name);
            field.setAccessible(true);
            return field.get(target);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + name + " of " + classOf(target), e);
        }
    }

    /** A method of an object, or a static one of a class, that accepts these arguments. */
    static Object call(Object target, String name, Object... arguments) {
        // The first has the private methods, and the second the inherited ones.
        Method method =
                Stream.of(classOf(target).getDeclaredMethods(), classOf(target).getMethods())
                        .flatMap(Arrays::stream)
                        .filter(each -> each.getName().equals(name) && accepts(each, arguments))
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalStateException(classOf(target) + " lacks " + name));
        try {
            method.setAccessible(true);
            return Objects.requireNonNull(method.invoke(target, arguments));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(method + " failed", e);
        }
    }

    static Object create(Class<?> type, List<Class<?>> parameters, Object... arguments) {
        try {
            Constructor<?> constructor =
                    type.getDeclaredConstructor(parameters.toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create " + type, e);
        }
    }

    /** A value tree of the product as a document. */
    SchemaDocument document(Object value) {
        return SchemaDocument.parse((String) callStatic("Json", "write", value));
    }

    String resource(String name) {
        try (InputStream content = type("Myriarchd").getResourceAsStream(name)) {
            return new String(
                    Objects.requireNonNull(content, name).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean accepts(Method method, Object[] arguments) {
        Class<?>[] parameters = method.getParameterTypes();
        boolean accepts = parameters.length == arguments.length;
        for (int i = 0; accepts && i < parameters.length; i++) {
            accepts = parameters[i].isInstance(arguments[i]);
        }
        return accepts;
    }

    private static Class<?> classOf(Object target) {
        return target instanceof Class<?> type ? type : target.getClass();
    }
}
