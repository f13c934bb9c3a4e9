package kvstore.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.net.KvServer;
import kvstore.net.ServedStore;
import kvstore.programs.Programs;
import kvstore.repeat.GateTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the jar and POM of {@code kvstore:kvstore-client}, as Maven installs them. */
class ClientJarIT {
    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>([^<]+)</artifactId>");

    private static final Path JAR = Path.of(System.getProperty("client.jar", ""));

    private static final String PROGRAM = """
            import java.time.Duration;
            import kvstore.cluster.recipes.*;
            import kvstore.net.*;

            class Shop {
                public static void main(String[] args) throws Exception {
                    try (KvClient client = KvClient.connect(args[0]);
                            Lease lease = new Lock(client, "lock".getBytes()).take("me".getBytes(), Duration.ofMinutes(5))) {
                        client.put("city".getBytes(), "Oslo".getBytes());
                        System.out.println(new String(client.get("city".getBytes())) + " " + lease.isHeld());
                    }
                }
            }
            """;

    @Test
    @GateTest
    void programWithTheJarAndItsLibrariesAloneUsesAServer(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("Shop.java"), PROGRAM);
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = JAR + File.pathSeparator + Files.readString(JAR.resolveSibling("libraries.classpath"));
        try (KeyValueStore store = StorageEngine.named("map").open(directory.resolve("data"), StoreOptions.defaults());
                ServedStore service = new ServedStore(store, "map");
                KvServer server = KvServer.start(service, "127.0.0.1", 0)) {

            String printed = Programs.run(
                    directory, java, "-XX:TieredStopAtLevel=1", "-cp", classPath, "Shop.java", server.address());

            assertThat(printed).contains("Oslo true");
            assertThat(store.get("city".getBytes(UTF_8))).asString(UTF_8).isEqualTo("Oslo");
        }
    }

    @Test
    void jarIsAModuleThatExportsOnlySupportedPackages() {
        ModuleDescriptor module =
                ModuleFinder.of(JAR).findAll().iterator().next().descriptor();

        assertThat(module.name()).isEqualTo("kvstore.client");
        assertThat(module.exports())
                .extracting(ModuleDescriptor.Exports::source)
                .containsExactlyInAnyOrder(
                        "kvstore.cluster.recipes", "kvstore.net", "kvstore.net.link", "kvstore.net.v1");
    }

    @Test
    void jarHasNoServerAndNoLibrary() throws IOException {
        assertThat(files(JAR).keySet())
                .allMatch(name -> name.startsWith("kvstore/") || name.matches("META-INF/MANIFEST.MF|module-info.class"))
                .noneMatch(
                        name -> name.matches("kvstore/net/(KvServer|server/|redis/).*|kvstore/cluster/(?!recipes/).*"));
    }

    @Test
    void pomNeedsOnlyOurApiAndNoRatis() throws IOException {
        String pom = Files.readString(JAR.resolveSibling(".flattened-pom.xml"));

        assertThat(pom).doesNotContain("<parent>");
        assertThat(ARTIFACT.matcher(pom.replaceAll("(?s)<exclusions>.*?</exclusions>", ""))
                        .results()
                        .map(found -> found.group(1)))
                .containsExactlyInAnyOrder(
                        "kvstore-client",
                        "kvstore-api",
                        "gson",
                        "protobuf-java",
                        "grpc-netty-shaded",
                        "grpc-protobuf",
                        "grpc-stub",
                        "slf4j-api",
                        "jspecify");
    }

    @Test
    void dependencyOnThePageIsTheOneThatIsInstalled() throws IOException {
        String pom = Files.readString(JAR.resolveSibling(".flattened-pom.xml"));
        String page = Files.readString(JAR.resolveSibling("../../docs/operate/install.md"));

        String dependency =
                page.substring(page.indexOf("<dependency>") + "<dependency>".length(), page.indexOf("</dependency>"));

        assertThat(pom.replaceAll("\\s", "")).contains(dependency.replaceAll("\\s", ""));
    }

    @Test
    void includesSources() throws IOException {
        Path sources = JAR.resolveSibling(String.valueOf(JAR.getFileName()).replaceFirst("\\.jar$", "-sources.jar"));

        assertThat(files(sources).keySet()).contains("kvstore/net/KvClient.java", "kvstore/cluster/recipes/Lock.java");
    }

    @Test
    void includesTheJavadocOfTheClientButNotOfTheServer() throws IOException {
        Path javadoc = JAR.resolveSibling(String.valueOf(JAR.getFileName()).replaceFirst("\\.jar$", "-javadoc.jar"));

        assertThat(files(javadoc).keySet())
                .contains(
                        "kvstore/net/KvClient.html", "kvstore/cluster/recipes/Lock.html", "kvstore/view/StoreMap.html")
                .doesNotContain("kvstore/net/KvServer.html");
    }

    /** Returns a jar's files by name, with one character per byte. */
    private static Map<String, String> files(Path file) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (ZipFile jar = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (!entry.isDirectory()) {
                    try (InputStream in = jar.getInputStream(entry)) {
                        files.put(entry.getName(), new String(in.readAllBytes(), ISO_8859_1));
                    }
                }
            }
        }
        return files;
    }
}
