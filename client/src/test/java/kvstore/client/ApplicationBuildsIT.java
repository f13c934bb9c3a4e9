package kvstore.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.RealDisk;
import kvstore.net.Address;
import kvstore.net.KvServer;
import kvstore.net.Protection;
import kvstore.net.ServedStore;
import kvstore.net.link.Authentication;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;
import kvstore.production.certs.CertificateDirectories;
import kvstore.programs.MavenApplication;
import kvstore.repeat.LongTest;
import kvstore.repeat.Project;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Builds an application with {@code kvstore-client} as users' builds do, and runs it against a server. */
@LongTest
class ApplicationBuildsIT {
    private static final Path JAR = Path.of(System.getProperty("client.jar", ""));
    private static final Pattern MINIMUM = Pattern.compile("at least protobuf-java ([0-9.]+) and gRPC ([0-9.]+),");

    /** Makes each kind of call, with and without TLS, and through both name resolvers. */
    private static final String PROGRAM = """
            package app;

            import java.nio.file.Path;
            import java.time.Duration;
            import kvstore.*;
            import kvstore.cluster.recipes.*;
            import kvstore.net.*;

            public class Main {
                public static void main(String[] args) throws Exception {
                    use("plain", KvClient.connect("127.0.0.1:" + args[0]));
                    use("tls", KvClient.connect("shop_kv:" + args[0], Login.certificates(Path.of(args[1]))));
                    System.out.println(KvClient.class.getName());
                }

                static void use(String name, KvClient client) throws Exception {
                    byte[] key = name.getBytes();
                    try (client;
                            Lease lease = new Lock(client, "lock".getBytes()).take(key, Duration.ofMinutes(5));
                            Watch watch = client.watch(WatchQuery.key(key).onlyNew())) {
                        client.withTimeout(Duration.ofMinutes(5)).transact(txn -> {
                            txn.put(key, "Oslo".getBytes());
                            return txn.get(key);
                        });
                        watch.next();
                        try (Cursor cursor = client.scan(KeyRange.prefix(key))) {
                            System.out.println(name + " " + cursor.next() + " " + new String(client.get(key)));
                        }
                    }
                }
            }
            """;

    @TempDir
    private Path directory;

    /** The last column is a jar whose version shows that the BOM took effect. */
    @ParameterizedTest
    @CsvSource({
        "spring-boot, 3.5.16, gson-2.13.2.jar",
        "spring-boot, 4.1.1, protobuf-java-4.35.1.jar",
        "quarkus, 3.33.2, grpc-netty-shaded-1.79.0.jar"
    })
    void clientWorksWithTheVersionsOfABom(String bom, String version, String managedJar) throws IOException {
        MavenApplication application = build("-P" + bom, "-Dbom.version=" + version);

        assertThat(application.classPath()).contains(managedJar);
        assertUsesAServer(application, "kvstore");
    }

    @Test
    void clientWorksWithTheDocumentedMinimumVersions() throws IOException {
        Matcher minimum = MINIMUM.matcher(Files.readString(Project.root().resolve("docs/operate/install.md")));
        assertThat(minimum.find()).isTrue();

        MavenApplication application =
                build("-Pminimum", "-Dprotobuf.version=" + minimum.group(1), "-Dgrpc.version=" + minimum.group(2));

        assertThat(application.classPath())
                .contains("protobuf-java-" + minimum.group(1), "grpc-netty-shaded-" + minimum.group(2));
        assertUsesAServer(application, "kvstore");
    }

    @Test
    void clientWorksInARelocatedPackage() throws IOException {
        assertUsesAServer(build("-Prelocated"), "app.shaded.store");
    }

    private MavenApplication build(String... options) throws IOException {
        return MavenApplication.build(directory.resolve("build"), JAR, PROGRAM, options);
    }

    private void assertUsesAServer(MavenApplication application, String rootPackage) throws IOException {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 shop_kv\n");
        CertificateDirectories certificates =
                new CertificateDirectories(directory.resolve("certs"), RealDisk.instance(), Clock.systemUTC());
        certificates.begin();
        Path node = certificates.forNode(List.of("shop_kv"), Duration.ofDays(365));
        Path user = certificates.forUser("admin", Duration.ofDays(365));
        Protection optionalTls =
                Protection.of(Encryption.with(Certificates.in(node)).andPlain());
        try (KeyValueStore store = StorageEngine.named("map").open(directory.resolve("data"), StoreOptions.defaults());
                ServedStore service = new ServedStore(store, "map");
                KvServer server = KvServer.start(
                        service, new Address("127.0.0.1", 0), Authentication.ofSingleServer(optionalTls))) {

            String printed =
                    application.run(List.of("-Djdk.net.hosts.file=" + hosts), "" + server.port(), user.toString());

            assertThat(printed.lines().filter(line -> !line.startsWith("SLF4J") && !line.startsWith("WARNING: ")))
                    .containsExactly("plain true Oslo", "tls true Oslo", rootPackage + ".net.KvClient");
            assertThat(store.get("tls".getBytes(UTF_8))).asString(UTF_8).isEqualTo("Oslo");
        }
    }
}
