package kvstore.production.certs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.RealDisk;
import kvstore.net.Address;
import kvstore.net.KvClient;
import kvstore.net.KvServer;
import kvstore.net.Login;
import kvstore.net.Protection;
import kvstore.net.ServedStore;
import kvstore.net.link.Authentication;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;
import kvstore.programs.ChildProcess;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Host names as Docker generates them, and DNS outages. The client runs in a JVM that resolves names from a file. */
@LongTest
class HostNamesTest {
    private static final String PLAIN = "plain";

    /** In place of a host, makes all later lookups fail. */
    private static final String OUTAGE = "outage";

    @TempDir
    private Path directory;

    @Test
    void clientResolvesNamesThatAreInvalidInAUri() throws IOException {
        assertThat(connect(Encryption.NONE, PLAIN, "shop_kv", "kv.1.9f", "no_such"))
                .contains("connected to shop_kv", "connected to kv.1.9f", "there is no host no_such");
    }

    @Test
    void nameWithAnUnderscoreMustMatchTheCertificate() throws IOException {
        Path node = nodeCertificates("ours");

        assertThat(connect(Encryption.with(Certificates.in(node)), node.toString(), "shop_kv", "other_kv"))
                .contains("connected to shop_kv", "certificate is for shop_kv, and not for other_kv");
    }

    @Test
    void nameWithAnUnderscoreNeedsATrustedCertificate() throws IOException {
        Encryption foreign = Encryption.with(Certificates.in(nodeCertificates("foreign")));

        assertThat(connect(foreign, nodeCertificates("ours").toString(), "shop_kv"))
                .contains("the server's certificate is from another authority");
    }

    @Test
    void clientKeepsTheLastAddressWithoutDnsAndStillVerifiesTheName() throws IOException {
        Path node = nodeCertificates("ours");

        String output = connect(
                Encryption.with(Certificates.in(node)),
                node.toString(),
                "shop_kv",
                "other_kv",
                OUTAGE,
                "shop_kv",
                "other_kv",
                "kv.1.9f");

        assertThat(output)
                .containsSubsequence(
                        OUTAGE, "connected to shop_kv", "and not for other_kv", "kv.1.9f: the name does not resolve");
    }

    private Path nodeCertificates(String authority) throws IOException {
        CertificateDirectories certificates =
                new CertificateDirectories(directory.resolve(authority), RealDisk.instance(), Clock.systemUTC());
        certificates.begin();
        return certificates.forNode(List.of("shop_kv"), CertificateAuthority.DEFAULT_VALIDITY);
    }

    private String connect(Encryption encryption, String login, String... hosts) throws IOException {
        Path names = Files.writeString(directory.resolve("hosts"), "127.0.0.1 shop_kv other_kv kv.1.9f\n");
        try (KeyValueStore store = StorageEngine.named("map").open(directory.resolve("data"), StoreOptions.defaults());
                ServedStore service = new ServedStore(store, "map");
                KvServer server = KvServer.start(
                        service,
                        new Address("127.0.0.1", 0),
                        Authentication.ofSingleServer(Protection.of(encryption)))) {
            List<String> command = ChildProcess.java(Client.class, login);
            command.add(1, "-Djdk.net.hosts.file=" + names);
            command.add(1, "-Dsun.net.inetaddr.ttl=0");
            for (String host : hosts) {
                command.add(host + ":" + server.port());
            }
            return ChildProcess.run(command).output();
        }
    }

    static final class Client {
        private Client() {}

        public static void main(String[] args) throws IOException {
            Login login = args[0].equals(PLAIN) ? Login.NONE : Login.certificates(Path.of(args[0]));
            for (String address : List.of(args).subList(1, args.length)) {
                if (address.startsWith(OUTAGE)) {
                    Files.writeString(Path.of(System.getProperty("jdk.net.hosts.file")), "");
                    System.out.println(OUTAGE);
                    continue;
                }
                try (KvClient client = KvClient.connect(address, login)) {
                    client.sync();
                    System.out.println("connected to " + address);
                } catch (IOException e) {
                    System.out.println(e.getMessage());
                }
            }
        }
    }
}
