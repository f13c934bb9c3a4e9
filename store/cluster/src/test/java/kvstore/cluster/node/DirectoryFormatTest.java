package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.v1.Member;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryFormatTest {
    private static final Disk DISK = RealDisk.instance();
    private static final NodeIdentity IDENTITY = new NodeIdentity(
            new UUID(1, 1),
            new UUID(2, 2),
            Member.newBuilder()
                    .setId("n1")
                    .setAddress("127.0.0.1:1")
                    .setLogAddress("127.0.0.1:2")
                    .build(),
            List.of());

    @TempDir
    private Path directory;

    @Test
    void formatFollowsTheClusterVersionAndNeverFalls() throws IOException {
        DirectoryFormat format = new DirectoryFormat(IDENTITY.withFormat(1), directory, DISK, false);

        format.raiseFor(Map.of());
        assertThat(NodeIdentity.read(directory, DISK).format()).isEqualTo(NodeIdentity.FORMAT);

        format.raiseFor(version(ClusterVersion.NEWEST));
        format.raiseFor(version(ClusterVersion.OLDEST));
        assertThat(NodeIdentity.read(directory, DISK).format()).isEqualTo(NodeIdentity.NEWEST_FORMAT);
    }

    private static Map<String, ByteString> version(int version) {
        return Map.of(ClusterVersion.SETTING, ByteString.copyFromUtf8(Integer.toString(version)));
    }
}
