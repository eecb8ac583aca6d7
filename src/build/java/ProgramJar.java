import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Copies the part of {@code myriarch.jar} that one program uses: {@code ProgramJar JAR MAIN_CLASS
 * OUTPUT}. The same input gives the same bytes.
 *
 * <p>A class is used if the constant pool of a used class names it, which includes annotations,
 * signatures and literals for {@code Class.forName}. A resource belongs to the nearest package
 * above it that has classes, and is used if one of them is.
 */
public final class ProgramJar {
    private static final String CLASS = ".class";
    private static final String LICENCES = "META-INF/licenses/";
    private static final Pattern CLASS_NAME = Pattern.compile("[\\w$]+(?:[/.][\\w$]+)+");

    private ProgramJar() {}

    public static void main(String[] args) throws IOException {
        try (JarFile jar = new JarFile(args[0]);
                ZipOutputStream out =
                        new ZipOutputStream(Files.newOutputStream(Path.of(args[2])))) {
            Predicate<String> used = usedEntries(jar, args[1]);
            Manifest manifest = jar.getManifest();
            manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, args[1]);
            out.putNextEntry(copyOf(jar.getEntry(JarFile.MANIFEST_NAME)));
            manifest.write(out);
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (!entry.isDirectory() && used.test(entry.getName())) {
                    out.putNextEntry(copyOf(entry));
                    jar.getInputStream(entry).transferTo(out);
                }
            }
        }
    }

    private static Predicate<String> usedEntries(JarFile jar, String mainClass) throws IOException {
        Set<String> classes = usedClasses(jar, mainClass);
        Set<String> usedPackages = packages(List.copyOf(classes));
        Set<String> packages = packages(jar.stream().map(ZipEntry::getName).toList());
        return name -> {
            if (name.endsWith(CLASS)) {
                return classes.contains(name);
            }
            String owner = parent(name);
            while (!owner.isEmpty() && !packages.contains(owner)) {
                owner = parent(owner);
            }
            return usedPackages.contains(owner) || name.startsWith(LICENCES);
        };
    }

    private static Set<String> usedClasses(JarFile jar, String mainClass) throws IOException {
        if (jar.getEntry(fileOf(mainClass)) == null) {
            throw new IllegalArgumentException(jar.getName() + " has no class " + mainClass);
        }
        Set<String> used = new HashSet<>();
        Deque<String> candidates = new ArrayDeque<>(List.of(fileOf(mainClass)));
        while (!candidates.isEmpty()) {
            ZipEntry entry = jar.getEntry(candidates.pop());
            if (entry != null && used.add(entry.getName())) {
                addNames(jar.getInputStream(entry).readAllBytes(), candidates);
            }
        }
        return used;
    }

    /** Adds the file of everything in a class file that has the form of a class name. */
    private static void addNames(byte[] classFile, Deque<String> candidates) {
        for (PoolEntry constant : ClassFile.of().parse(classFile).constantPool()) {
            if (constant instanceof Utf8Entry text) {
                Matcher name = CLASS_NAME.matcher(text.stringValue());
                while (name.find()) {
                    // In a descriptor, primitive types and an L come first: (IZLdev/myriarch/…;)V
                    candidates.push(fileOf(name.group().replaceFirst("^[A-Z]*L", "")));
                }
            }
        }
    }

    private static Set<String> packages(List<String> files) {
        return files.stream()
                .filter(file -> file.endsWith(CLASS) && !file.endsWith("/package-info.class"))
                .map(ProgramJar::parent)
                .collect(Collectors.toSet());
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    private static String fileOf(String className) {
        return className.replace('.', '/') + CLASS;
    }

    /** With the local time, which does not depend on the time zone of the build. */
    private static ZipEntry copyOf(ZipEntry entry) {
        ZipEntry copy = new ZipEntry(entry.getName());
        copy.setTimeLocal(entry.getTimeLocal());
        return copy;
    }
}
