import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Copies a jar, and adds to its classes for Java 5 the stack maps of Java 6; their instructions
 * stay. Java 25 keeps classes without these out of its ahead-of-time cache, and reads and verifies
 * them at every start. Arguments: the jar, which is on the class path too, and the copy.
 */
final class StackMaps {
    private StackMaps() {}

    public static void main(String[] arguments) throws IOException {
        try (var in = new ZipInputStream(Files.newInputStream(Path.of(arguments[0])));
                var out = new ZipOutputStream(Files.newOutputStream(Path.of(arguments[1])))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                ZipEntry copy = new ZipEntry(entry.getName());
                copy.setTimeLocal(entry.getTimeLocal());
                out.putNextEntry(copy);
                byte[] content = in.readAllBytes();
                out.write(entry.getName().endsWith(".class") ? withMaps(content) : content);
            }
        }
    }

    private static byte[] withMaps(byte[] content) {
        ClassFile files = ClassFile.of(ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
        ClassModel model = files.parse(content);
        if (model.majorVersion() >= ClassFile.JAVA_6_VERSION) {
            return content;
        }
        ClassFileVersion six = ClassFileVersion.of(ClassFile.JAVA_6_VERSION, 0);
        ClassTransform version =
                (builder, part) -> builder.with(part instanceof ClassFileVersion ? six : part);
        ClassTransform code = ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL);
        return files.transformClass(model, version.andThen(code));
    }
}
