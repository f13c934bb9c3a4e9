package kvstore.production.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import kvstore.io.ReadFile;
import kvstore.io.RealDisk;
import kvstore.programs.RcloneServer;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the client against a third-party server. */
@Timeout(300)
@LongTest
class BucketTest {
    @TempDir
    private Path directory;

    @Test
    void anObjectIsWrittenListedReadAndDeletedWhateverItsPrefixIs() throws Exception {
        try (RcloneServer server = start()) {
            Bucket bucket = Bucket.at(S3Address.parse("s3://backups/my shop+1/a=b&c"), server.variables());

            bucket.put("files/a", "apples".getBytes(UTF_8));
            bucket.put("empty", new byte[0]);

            assertThat(bucket.list("")).containsOnlyKeys("empty");
            assertThat(bucket.list("files/")).containsOnlyKeys("a");
            assertThat(bucket.read("files/a", 1, 3)).isEqualTo("ppl".getBytes(UTF_8));
            bucket.delete("files/a");
            assertThat(bucket.list("files/")).isEmpty();
            assertThatThrownBy(() -> bucket.read("files/a", 0, 1)).isInstanceOf(NoSuchFileException.class);
        }
    }

    @Test
    void aLargeFileTravelsInParts() throws Exception {
        try (RcloneServer server = start()) {
            Bucket bucket = Bucket.at(S3Address.parse("s3://backups"), server.variables());
            byte[] content = new byte[Bucket.PART_BYTES + 1000];
            new Random(1).nextBytes(content);

            try (ReadFile file = RealDisk.instance().openRead(Files.write(directory.resolve("large"), content))) {
                bucket.put("large", file);
            }

            assertThat(Arrays.mismatch(bucket.read("large", 0, content.length), content))
                    .isEqualTo(-1);
        }
    }

    @Test
    void aWrongKeySecretOrBucketIsNamed() throws Exception {
        try (RcloneServer server = start()) {
            assertThatThrownBy(() -> list(server, "s3://backups", "AWS_ACCESS_KEY_ID"))
                    .hasMessageContaining("check AWS_ACCESS_KEY_ID");
            assertThatThrownBy(() -> list(server, "s3://backups", "AWS_SECRET_ACCESS_KEY"))
                    .hasMessageContaining("check AWS_SECRET_ACCESS_KEY");
            assertThatThrownBy(() -> list(server, "s3://other", "UNUSED")).hasMessageContaining("has no bucket other");
        }
    }

    private static void list(RcloneServer server, String address, String wrongVariable) throws IOException {
        Map<String, String> variables = new HashMap<>(server.variables());
        variables.put(wrongVariable, "wrong");
        Bucket.at(S3Address.parse(address), variables).list("");
    }

    private RcloneServer start() throws Exception {
        return RcloneServer.start(directory, "a client of S3");
    }
}
