package kvstore.schedules;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;
import org.pastalab.fray.instrumentation.base.visitors.SkipScheduleInstrumenter;
import org.pastalab.fray.instrumentation.base.visitors.TimeInstrumenter;

/**
 * Removes the nondeterminism that Fray leaves in the JDK, so that a seed reproduces a schedule in
 * another JVM: real time, identity hash codes, the order of immutable maps, and thread IDs in random numbers. With virtual time, idle pool threads
 * also exit without delaying each schedule by a second.
 */
final class JdkPatch {
    private static final String PACKAGE = "java/util/concurrent";

    private JdkPatch() {}

    /** Writes the changed classes of an instrumented runtime to a directory for {@code --patch-module}. */
    static void write(Path runtime, Path patch) throws IOException {
        Path output = Files.createDirectories(patch.resolve(PACKAGE));
        try (var image = FileSystems.newFileSystem(URI.create("jrt:/"), Map.of("java.home", runtime.toString()));
                Stream<Path> classes = Files.list(image.getPath("/modules/java.base", PACKAGE))) {
            for (Path file : classes.toList()) {
                String name = String.valueOf(file.getFileName());
                byte[] changed = switch (name.replaceFirst("[$.].*", "")) {
                    case "ScheduledThreadPoolExecutor", "LinkedTransferQueue" -> change(file, TimeInstrumenter::new);
                    case "ThreadPoolExecutor" -> change(file, JdkPatch::withOrderedSets);
                    case "ThreadLocalRandom" -> change(file, next -> returningZero("threadId", next));
                    // Fray iterates over such a map at every step, which is much faster with the original iterators.
                    case "ConcurrentHashMap" -> name.contains("$") ? original(name) : change(file, JdkPatch::atomic);
                    default -> null;
                };
                if (changed != null) {
                    Files.write(output.resolve(name), changed);
                }
            }
            String salted = "java/util/ImmutableCollections.class";
            Files.write(
                    patch.resolve(salted),
                    change(image.getPath("/modules/java.base", salted), next -> returningZero("nanoTime", next)));
        }
    }

    private static byte[] change(Path file, UnaryOperator<ClassVisitor> change) throws IOException {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        new ClassReader(Files.readAllBytes(file)).accept(change.apply(writer), ClassReader.EXPAND_FRAMES);
        return writer.toByteArray();
    }

    private static ClassVisitor withOrderedSets(ClassVisitor next) {
        return new ClassRemapper(
                next, new SimpleRemapper(Opcodes.ASM9, "java/util/HashSet", "java/util/LinkedHashSet"));
    }

    private static byte[] original(String name) throws IOException {
        return Files.readAllBytes(Path.of(URI.create("jrt:/java.base/" + PACKAGE + "/" + name)));
    }

    /** Prevents thread switches inside a map's operations, whose steps depend on hash collisions. */
    private static ClassVisitor atomic(ClassVisitor next) {
        SkipScheduleInstrumenter skipping = new SkipScheduleInstrumenter(next);
        return new ClassVisitor(Opcodes.ASM9, skipping) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
                MethodVisitor method = next.visitMethod(access, name, type, signature, thrown);
                return name.matches("get|putVal|replaceNode|compute.*|merge|clear")
                        ? skipping.instrumentMethod(method, access, name, type, signature, thrown)
                        : method;
            }
        };
    }

    /** Replaces the calls of a method without parameters that returns a {@code long}. */
    private static ClassVisitor returningZero(String replaced, ClassVisitor next) {
        return new ClassVisitor(Opcodes.ASM9, next) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
                return new MethodVisitor(api, super.visitMethod(access, name, type, signature, thrown)) {
                    @Override
                    public void visitMethodInsn(
                            int opcode, String owner, String method, String descriptor, boolean isInterface) {
                        if (method.equals(replaced)) {
                            super.visitInsn(opcode == Opcodes.INVOKESTATIC ? Opcodes.NOP : Opcodes.POP);
                            super.visitInsn(Opcodes.LCONST_0);
                        } else {
                            super.visitMethodInsn(opcode, owner, method, descriptor, isInterface);
                        }
                    }
                };
            }
        };
    }
}
