package kvstore.packages;

import static kvstore.packages.Shell.quoted;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import kvstore.programs.ChildProcess;
import kvstore.programs.PrivateNetwork;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the backup commands of {@code kv.jar} against SeaweedFS, an S3 server that verifies signatures. */
@LongTest
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class SeaweedFsIT {
    private static final String IDENTITIES = """
            {"identities": [
              {"name": "writer", "credentials": [{"accessKey": "writer", "secretKey": "test/secret+1"}],
               "actions": ["Admin", "Read", "Write", "List"]},
              {"name": "reader", "credentials": [{"accessKey": "reader", "secretKey": "test/secret+1"}],
               "actions": ["Read", "List"]}]}
            """;

    /** The server gets a private {@code /tmp}, where it creates sockets with fixed names. */
    private static final String SERVER = """
            cp identities.json /run
            cd /run
            mount -t tmpfs none /tmp
            exec "$0" -logtostderr server -master.telemetry=false -dir /tmp -ip 127.0.0.1 -ip.bind 127.0.0.1 \\
                -master.volumeSizeLimitMB 256 -volume.max 40 -s3 -s3.config identities.json -s3.port.iceberg 0
            """;

    /** The ports are fixed, because the network is private. Curl is an independent S3 client. */
    private static final String PRELUDE =
            """
            export LC_ALL=C.UTF-8 AWS_ENDPOINT_URL=http://127.0.0.1:8333 AWS_EC2_METADATA_DISABLED=true
            export AWS_ACCESS_KEY_ID=writer AWS_SECRET_ACCESS_KEY=test/secret+1
            bucket=$AWS_ENDPOINT_URL/backups
            kv() { %s $KV_JAVA_OPTS -Xmx512m -jar kv.jar --plain "$@"; }
            backup() { kv backup --connect 127.0.0.1:7401 "$@"; }
            s3() {
                curl --disable --silent --show-error --fail --fail-early --aws-sigv4 aws:amz:us-east-1:s3 \\
                    --user writer:$AWS_SECRET_ACCESS_KEY --header x-amz-content-sha256:UNSIGNED-PAYLOAD "$@"
            }
            """.formatted(quoted(Path.of(System.getProperty("java.home"), "bin", "java")));

    /** Prefixes that pruning {@code shop} must not touch. One has characters that a signature must encode. */
    private static final List<String> NEIGHBOURS =
            List.of("shop-2", "shop/inner", "'a b+c=d&e/100%/~x*?#'$(printf '\\303\\266')");

    /** With four more digits, the name of a backup's file. */
    private static final String ORPHAN = "shop/files/" + "0".repeat(60);

    @TempDir
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private Shell shell;

    @Test
    void prunedBackupRestoresTheSameData() throws Exception {
        Path weed = Programs.cached("seaweedfs/bin/weed", "the test with SeaweedFS");
        Programs.require("curl", "the test with SeaweedFS");
        Files.copy(Shell.REPOSITORY.resolve("cli/target/kv.jar"), directory.resolve("kv.jar"));
        try (PrivateNetwork network = new PrivateNetwork(0)) {
            shell = Shell.in(network, directory);
            startServer(weed);
            startNode("original", "--new --address 127.0.0.1:7401 --memtable-size 100MB --compression none");
            run("kv put shop:1 apples --connect 127.0.0.1:7401");

            assertRejected("export AWS_SECRET_ACCESS_KEY=wrong", "refuses the signature");
            assertRejected("export AWS_ACCESS_KEY_ID=reader", "denies PUT");
            backUpAndPrune();
            restoreWithAReadOnlyKey();
        }
    }

    private void assertRejected(String credentials, String error) throws IOException {
        ChildProcess result = shell.attempt(PRELUDE + credentials + "; backup s3://backups/shop");
        assertThat(result.status()).isNotZero();
        assertThat(result.output()).contains(error);
    }

    private void backUpAndPrune() throws IOException {
        for (String prefix : NEIGHBOURS) {
            run("backup s3://backups/" + prefix);
        }
        run("backup s3://backups/shop");
        List<String> first = keys();
        run("s3 --request PUT --data orphan \"$bucket/" + ORPHAN + "[0001-1100]\"");
        assertThat(listing()).contains(ORPHAN, "<IsTruncated>true");
        importLargeTable();

        assertThat(run("backup s3://backups/shop --keep 1")).contains("backup verified");

        assertThat(listing())
                .doesNotContain(ORPHAN)
                .as("the ETag of a multipart upload")
                .containsPattern("<ETag>[^<]*-\\d");
        List<String> kept = keys();
        assertThat(first).as("the objects of the first backup").anyMatch(key -> !kept.contains(key));
        for (String prefix : NEIGHBOURS) {
            assertThat(run("kv backup check s3://backups/" + prefix)).contains("is intact: 1 entry");
        }
    }

    private void restoreWithAReadOnlyKey() throws Exception {
        run("export AWS_ACCESS_KEY_ID=reader; kv restore s3://backups/shop --data restored --address 127.0.0.1:7402");
        startNode("restored", "");

        run("kv export original.json --connect 127.0.0.1:7401; kv export restored.json --connect 127.0.0.1:7402");
        run("grep -q apples restored.json; cmp original.json restored.json");
    }

    /** Imports 30 MB, which is more than one part of an upload. */
    private void importLargeTable() throws IOException {
        Random random = new Random(1);
        byte[] value = new byte[37_500];
        try (Writer out = Files.newBufferedWriter(directory.resolve("large.tsv"))) {
            for (int key = 0; key < 600; key++) {
                random.nextBytes(value);
                out.write("large:" + key + "\t" + Base64.getEncoder().encodeToString(value) + "\n");
            }
        }
        run("kv import large.tsv --format lines --connect 127.0.0.1:7401");
    }

    /** Returns the first page of the bucket's listing. */
    private String listing() throws IOException {
        return run("s3 $bucket");
    }

    private List<String> keys() throws IOException {
        return run("s3 $bucket | grep -o '<Key>[^<]*'").lines().toList();
    }

    private void startServer(Path weed) throws Exception {
        Files.writeString(directory.resolve("identities.json"), IDENTITIES);
        start(
                "weed",
                "unshare --mount sh -ec " + quoted(SERVER) + " " + quoted(weed),
                () -> shell.attempt(PRELUDE + "s3 --request PUT $bucket").status() == 0);
    }

    private void startNode(String name, String options) throws Exception {
        start(
                name,
                PRELUDE + "kv node --data " + name + " " + options,
                () -> log(name).contains(" leads"));
    }

    /** Starts a process that runs until the network is closed. */
    private void start(String name, String line, Callable<Boolean> isReady) throws Exception {
        Process process = shell.start(line, directory.resolve(name + ".log"));
        Eventually.isTrue(() -> !process.isAlive() || isReady.call());
        assertThat(process.isAlive()).as("%s", log(name)).isTrue();
    }

    private String log(String name) throws IOException {
        return Files.readString(directory.resolve(name + ".log"));
    }

    private String run(String line) throws IOException {
        return shell.run(PRELUDE + line);
    }
}
