package kvstore.net;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.net.v1.Get;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Wire compatibility between versions: every message ever sent must stay readable. {@code version-1.txt} has a version
 * 1 message of every kind, with its name, bytes and meaning. Lines may be added, but not changed.
 */
class ProtocolTest {
    private static final FileDescriptor PROTOCOL = Request.getDescriptor().getFile();

    /** A field that a later version may have. */
    private static final UnknownFieldSet LATER = UnknownFieldSet.newBuilder()
            .addField(1000, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
            .build();

    record Stored(String kind, String hex, String meaning) {
        byte[] bytes() {
            return HexFormat.of().parseHex(hex);
        }

        @Override
        public String toString() {
            return kind + " " + meaning;
        }
    }

    static List<Stored> stored() throws IOException {
        try (InputStream file = ProtocolTest.class.getResourceAsStream("version-1.txt")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split(" ", 3))
                    .map(parts -> new Stored(parts[0], parts[1], parts[2]))
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("stored")
    void aMessageOfVersion1MeansWhatItMeantThen(Stored message) throws IOException {
        DynamicMessage read = DynamicMessage.parseFrom(PROTOCOL.findMessageTypeByName(message.kind()), message.bytes());

        assertThat(TextFormat.printer().emittingSingleLine(true).printToString(read))
                .isEqualTo(message.meaning());
        assertThat(read.toByteArray()).isEqualTo(message.bytes());
    }

    @Test
    void everyKindOfMessageIsStored() throws IOException {
        Set<String> kinds = stored().stream().map(Stored::kind).collect(Collectors.toSet());

        Stream<String> withFields = PROTOCOL.getMessageTypes().stream()
                .filter(type -> !type.getFields().isEmpty())
                .map(Descriptor::getName);

        assertThat(withFields).allMatch(kinds::contains);
    }

    @ParameterizedTest
    @MethodSource("stored")
    void aFieldOfALaterVersionDoesNotDisturb(Stored message) throws InvalidProtocolBufferException {
        byte[] longer = ByteString.copyFrom(message.bytes())
                .concat(LATER.toByteString())
                .toByteArray();

        DynamicMessage read = DynamicMessage.parseFrom(PROTOCOL.findMessageTypeByName(message.kind()), longer);

        assertThat(read.toBuilder()
                        .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                        .build()
                        .toByteArray())
                .isEqualTo(message.bytes());
    }

    @Test
    void aServerAnswersARequestWithAFieldThatItDoesNotKnow() throws IOException {
        try (ServedMap served = new ServedMap();
                StoreConnection connection = StoreConnection.open(served.server.address())) {
            Request request = Request.newBuilder()
                    .setGet(Get.newBuilder()
                            .setKey(ByteString.copyFromUtf8("k"))
                            .setUnknownFields(LATER))
                    .setUnknownFields(LATER)
                    .build();

            Reply reply = connection.ask(request).join();

            assertThat(reply.hasFailure()).isFalse();
            assertThat(reply.hasFound()).isTrue();
        }
    }
}
