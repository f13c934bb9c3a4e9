import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javassist.bytecode.AccessFlag;
import javassist.bytecode.AttributeInfo;
import javassist.bytecode.ClassFile;
import javassist.bytecode.DeprecatedAttribute;
import javassist.bytecode.ExceptionsAttribute;
import javassist.bytecode.MethodInfo;
import javassist.bytecode.SignatureAttribute;

/**
 * Writes a jar with the signatures of the types in docs/program/api.md, for .ci/api. Omits members that are deprecated
 * or that name an internal type. Arguments: the page, the jar to write, and the jars or class directories to read.
 */
final class ApiSignatures {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (`kvstore[a-z0-9.]*`.*?) \\| (.+) \\|$");
    private static final Pattern QUOTED = Pattern.compile("`([\\w.]+)`");
    private static final Pattern TYPE = Pattern.compile("kvstore[\\w./$]+");

    /** Qualified names of types, and of packages whose public types are all API. */
    private final Set<String> listed = new TreeSet<>();

    private final Map<String, ClassFile> classes = new TreeMap<>();
    private final Map<String, ClassFile> api = new TreeMap<>();

    public static void main(String[] args) throws IOException {
        ApiSignatures signatures = new ApiSignatures();
        signatures.readPage(Path.of(args[0]));
        for (int i = 2; i < args.length; i++) {
            signatures.readClasses(Path.of(args[i]));
        }
        signatures.classes.values().stream()
                .filter(type -> signatures.isPublic(type.getName()) && signatures.isListed(type.getName()))
                .filter(type -> !isDeprecated(type.getAttributes()))
                .forEach(signatures::add);
        signatures.write(Path.of(args[1]));
    }

    private void readPage(Path page) throws IOException {
        ROW.matcher(Files.readString(page)).results().forEach(row -> {
            for (String name : quoted(row.group(1))) {
                if (row.group(2).equals("all")) {
                    listed.add(name);
                }
                quoted(row.group(2)).forEach(type -> listed.add(name + "." + type));
            }
        });
    }

    private static List<String> quoted(String cell) {
        return QUOTED.matcher(cell).results().map(name -> name.group(1)).toList();
    }

    private void readClasses(Path source) throws IOException {
        if (!Files.exists(source)) {
            throw new IOException(source + " is missing; run 'mvn package -DskipTests' first");
        } else if (Files.isRegularFile(source)) {
            try (FileSystem jar = FileSystems.newFileSystem(source)) {
                readClasses(jar.getPath("kvstore"));
            }
        } else {
            try (Stream<Path> files = Files.walk(source)) {
                for (Path file : files.filter(ApiSignatures::isComparedClass).toList()) {
                    try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
                        ClassFile type = new ClassFile(in);
                        classes.put(type.getName(), type);
                    }
                }
            }
        }
    }

    /** Only generated code implements Protobuf's OrBuilder interfaces, which gain a method with each new field. */
    private static boolean isComparedClass(Path file) {
        return file.toString().endsWith(".class") && !file.toString().endsWith("OrBuilder.class");
    }

    private boolean isListed(String name) {
        return listed.contains(name.replaceFirst("\\$.*", "")) || listed.contains(name.replaceFirst("\\.[^.]+$", ""));
    }

    private boolean isPublic(String name) {
        int nested = name.lastIndexOf('$');
        return classes.containsKey(name)
                && isVisible(classes.get(name).getAccessFlags())
                && (nested < 0 || isPublic(name.substring(0, nested)));
    }

    private static boolean isVisible(int flags) {
        return AccessFlag.isPublic(flags) || AccessFlag.isProtected(flags);
    }

    /** Also adds the supertypes, because a public type may inherit members from a package-private one. */
    private void add(ClassFile type) {
        if (api.put(type.getName(), type) != null) {
            return;
        }
        type.getFields().removeIf(field -> !isApi(field.getAccessFlags(), field.getDescriptor(), field.getAttributes()));
        type.getMethods()
                .removeIf(method -> !isApi(method.getAccessFlags(), method.getDescriptor(), method.getAttributes()));
        type.getMethods().forEach(MethodInfo::removeCodeAttribute);
        // Javassist cannot relocate the constants of every attribute, so only those that japicmp reads are kept.
        type.getAttributes().removeIf(each -> !Set.of("Signature", "InnerClasses").contains(each.getName()));
        type.compact();

        List<String> supertypes = new ArrayList<>(List.of(type.getInterfaces()));
        supertypes.add(type.getSuperclass());
        supertypes.stream().filter(classes::containsKey).map(classes::get).forEach(this::add);
    }

    private boolean isApi(int flags, String descriptor, List<AttributeInfo> attributes) {
        List<String> texts = new ArrayList<>(List.of(descriptor));
        for (AttributeInfo attribute : attributes) {
            if (attribute instanceof SignatureAttribute generic) {
                texts.add(generic.getSignature());
            } else if (attribute instanceof ExceptionsAttribute thrown) {
                texts.addAll(List.of(thrown.getExceptions()));
            }
        }
        return isVisible(flags)
                && !isDeprecated(attributes)
                && TYPE.matcher(String.join(" ", texts))
                        .results()
                        .map(found -> found.group().replace('/', '.'))
                        .noneMatch(name -> isPublic(name) && !isListed(name));
    }

    private static boolean isDeprecated(List<AttributeInfo> attributes) {
        return attributes.stream().anyMatch(DeprecatedAttribute.class::isInstance);
    }

    private void write(Path file) throws IOException {
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(file))) {
            for (ClassFile type : api.values()) {
                ZipEntry entry = new ZipEntry(type.getName().replace('.', '/') + ".class");
                entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0)); // for a reproducible jar
                jar.putNextEntry(entry);
                type.write(new DataOutputStream(jar));
            }
        }
    }
}
