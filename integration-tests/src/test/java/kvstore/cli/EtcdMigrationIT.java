package kvstore.cli;

import static kvstore.cli.RecipeMachines.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonParser;
import java.nio.file.Path;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the migration recipe of the manual as written, with real etcd members and a client certificate of their CA. */
@LongTest
@Timeout(900)
class EtcdMigrationIT {
    /** Members also list 127.0.0.1, because etcd checks the source address of its peers. */
    private static final String ETCD_CERTIFICATES = """
            mkdir etcd
            new() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes \\
                -keyout etcd/$1.key -out etcd/$1.crt -subj /CN=$2 "${@:3}"; }
            signed() { new "$@" -CA etcd/ca.crt -CAkey etcd/ca.key -addext basicConstraints=CA:FALSE; }
            new ca etcd-ca
            signed client apiserver -addext extendedKeyUsage=clientAuth
            signed member member -addext subjectAltName=IP:10.0.0.11,IP:10.0.0.12,IP:10.0.0.13,IP:127.0.0.1
            for ip in 10.0.0.11 10.0.0.12 10.0.0.13; do scp -r etcd $ip:etcd; done
            """;

    private static final String ETCD_DATA = """
            ctl() { etcdctl --endpoints https://10.0.0.11:2379 \\
                --cacert etcd/ca.crt --cert etcd/client.crt --key etcd/client.key "$@"; }
            until ctl put /registry/city Bergen; do sleep 1; done
            ctl put /registry/city Oslo
            ctl put /registry/leased yes --lease $(ctl lease grant 3600 | cut -d' ' -f2)
            printf 'binary\\0\\377\\n' | ctl put /registry/lost
            """;

    @TempDir
    Path directory;

    @Test
    void clientKeepsItsKeysThroughMigrationRestartReplacementAndReturn() throws Exception {
        Programs.require("openssl", "the migration from etcd");
        try (RecipeMachines machines = new RecipeMachines(directory, "docs/operate/etcd-migration.md")) {
            startEtcd(machines);
            machines.follow("Prepare");
            assertThat(machines.follow("Move the data")).contains("kv users add", "leases restart");
            JsonArray original = keysAt(machines, "10.0.0.11");
            assertThat(original).hasSize(3);
            machines.kill("10.0.0.11");

            assertHealthy(machines.follow("Switch the clients"));
            assertThat(keysAt(machines, "10.0.0.3")).isEqualTo(original);

            machines.kill("10.0.0.2");
            machines.follow("Restart a node");
            assertThat(keysAt(machines, "10.0.0.2")).isEqualTo(original);

            machines.kill("10.0.0.1");
            assertHealthy(machines.follow("Replace a node"));
            assertThat(keysAt(machines, "10.0.0.4")).isEqualTo(original);

            machines.run(OPERATOR, "etcdctl --endpoints https://10.0.0.4:2379 del /registry/lost");
            machines.follow("Recover one key");
            JsonArray recovered = keysAt(machines, "10.0.0.4");
            assertThat(recovered.get(2).getAsJsonObject().get("value"))
                    .isEqualTo(original.get(2).getAsJsonObject().get("value"));

            machines.follow("Go back to etcd");
            assertThat(keysAt(machines, "10.0.0.13")).isEqualTo(recovered);
        }
    }

    private static void startEtcd(RecipeMachines machines) throws Exception {
        machines.run(OPERATOR, ETCD_CERTIFICATES);
        machines.run(
                "10.0.0.11",
                "etcd --listen-peer-urls http://$IP:2380 --listen-client-urls https://$IP:2379"
                        + " --advertise-client-urls https://$IP:2379 --client-cert-auth --trusted-ca-file etcd/ca.crt"
                        + " --cert-file etcd/member.crt --key-file etcd/member.key");
        machines.run(OPERATOR, ETCD_DATA);
    }

    private static void assertHealthy(String status) {
        assertThat(status)
                .contains("tolerates: 1 node failure")
                .containsPattern("etcd endpoints: (https://[\\d.:]+,?){3}")
                .doesNotContain("cannot fail over");
    }

    /** Returns all keys with their values, revisions and leases. Retries while the server is starting. */
    private static JsonArray keysAt(RecipeMachines machines, String host) throws Exception {
        machines.run(
                OPERATOR,
                "until etcdctl --endpoints https://" + host + ":2379 get / --prefix -w json > keys; do sleep 1; done");
        return JsonParser.parseString(machines.run(OPERATOR, "cat keys"))
                .getAsJsonObject()
                .getAsJsonArray("kvs");
    }
}
