package kvstore.build.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Merges a class path into one jar, because every command would otherwise open over a hundred jars to find its service
 * providers. Unlike the shade plugin, it neither relocates nor compresses, which takes a tenth of the time.
 */
final class MergedJar {
    /** Describes or signs a single jar, or is Netty's native code, which the packages omit too. */
    private static final Pattern OMITTED = Pattern.compile("(META-INF/versions/\\d+/)?module-info\\.class"
            + "|META-INF/(MANIFEST\\.MF|INDEX\\.LIST|[^/]*\\.(SF|DSA|RSA|EC)|(maven|native|native-image)/.*)");

    /** The largest unused packages, because opening a jar takes time for each entry. The POM's filters omit them too. */
    private static final Pattern UNUSED = Pattern.compile(
            "org/apache/ratis/thirdparty/(com/google/gson|io/grpc|io/netty/(bootstrap|channel|handler|resolver))/.*"
                    + "|(META-INF/versions/\\d+/)?org/bouncycastle/(?!asn1/|util/|crypto/Digest\\.|.*ObjectIdentifiers\\.).*"
                    + "|org/eclipse/jgit/(?!diff/|errors/|merge/|util/).*"
                    + "|software/amazon/awssdk/regions/servicemetadata/.*");

    private static final int BUFFER_BYTES = 1 << 20;

    private MergedJar() {}

    /**
     * Writes the jar. As on a class path, the first entry of a name wins, and all service providers are listed.
     *
     * @param classPath the jar beside this one that it needs; empty for none
     */
    static void write(Path file, List<Path> jars, String version, String classPath) throws IOException {
        Set<String> written = new HashSet<>();
        Map<String, String> services = new LinkedHashMap<>();
        try (JarOutputStream out = new JarOutputStream(
                new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES), manifest(version, classPath))) {
            for (Path jar : jars) {
                try (ZipFile zip = new ZipFile(jar.toFile())) {
                    for (ZipEntry entry : Collections.list(zip.entries())) {
                        String name = entry.getName();
                        if (name.startsWith("META-INF/services/") && !entry.isDirectory()) {
                            services.merge(name, new String(read(zip, entry), UTF_8) + "\n", String::concat);
                        } else if (!OMITTED.matcher(name).matches()
                                && !UNUSED.matcher(name).matches()
                                && written.add(name)) {
                            out.putNextEntry(uncompressed(entry));
                            out.write(read(zip, entry));
                        }
                    }
                }
            }
            for (Map.Entry<String, String> service : services.entrySet()) {
                out.putNextEntry(new ZipEntry(service.getKey()));
                out.write(service.getValue().getBytes(UTF_8));
            }
        }
    }

    static byte[] read(ZipFile zip, ZipEntry entry) throws IOException {
        try (InputStream in = zip.getInputStream(entry)) {
            return in.readNBytes(Math.toIntExact(entry.getSize()));
        }
    }

    private static ZipEntry uncompressed(ZipEntry entry) {
        ZipEntry copy = new ZipEntry(entry);
        copy.setMethod(ZipEntry.STORED);
        copy.setCompressedSize(entry.getSize());
        return copy;
    }

    /** Has the same attributes as the relocated {@code kv.jar}; see this module's POM. */
    private static Manifest manifest(String version, String classPath) {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.putValue("Manifest-Version", "1.0");
        attributes.putValue("Main-Class", "kvstore.cli.Main");
        attributes.putValue("Implementation-Version", version);
        attributes.putValue("Enable-Native-Access", "ALL-UNNAMED");
        attributes.putValue("Enable-Final-Field-Mutation", "ALL-UNNAMED"); // for elections, from Java 26 on
        attributes.putValue("Multi-Release", "true");
        if (!classPath.isEmpty()) {
            attributes.putValue("Class-Path", classPath);
        }
        return manifest;
    }
}
