package dev.myriarch;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What {@link ArchitectureTest} checks of one class of the product.
 *
 * @param accesses the methods, constructors and fields that it uses, as {@code
 *     java.time.Instant.now}
 * @param constructedTypes the classes whose constructors it calls
 */
record CompiledClass(
        String name,
        String packageName,
        boolean isInNullMarkedPackage,
        Set<String> usedPackages,
        Set<String> accesses,
        Set<String> constructedTypes) {

    /**
     * Imports each package alone and keeps only names, because ArchUnit's graph of the whole
     * product takes hundreds of megabytes from the tests that share the JVM.
     */
    static List<CompiledClass> readAll(Path directory) {
        return ArchConfiguration.withThreadLocalScope(configuration -> {
            configuration.setResolveMissingDependenciesFromClassPath(false);
            return filesByPackage(directory).stream()
                    .flatMap(files -> new ClassFileImporter().importPaths(files).stream())
                    .map(CompiledClass::of)
                    .toList();
        });
    }

    private static Collection<List<Path>> filesByPackage(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".class"))
                    .collect(Collectors.groupingBy(Path::getParent))
                    .values();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static CompiledClass of(JavaClass type) {
        return new CompiledClass(
                type.getName(),
                type.getPackageName(),
                type.getPackage().isAnnotatedWith(NullMarked.class),
                type.getDirectDependenciesFromSelf().stream()
                        .map(use -> use.getTargetClass().getBaseComponentType().getPackageName())
                        .collect(Collectors.toUnmodifiableSet()),
                type.getAccessesFromSelf().stream()
                        .map(access -> access.getTargetOwner().getName() + "." + access.getName())
                        .collect(Collectors.toUnmodifiableSet()),
                type.getConstructorCallsFromSelf().stream()
                        .map(call -> call.getTargetOwner().getName())
                        .collect(Collectors.toUnmodifiableSet()));
    }
}
