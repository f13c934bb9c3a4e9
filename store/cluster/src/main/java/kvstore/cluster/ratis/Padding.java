package kvstore.cluster.ratis;

import kvstore.cluster.contacts.Echo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/**
 * Pads a message so that it needs full-size packets, as IS-IS does with its hellos.
 *
 * <p>A link with a wrong MTU delivers heartbeats and votes, but no large log entry. Vote requests and the first message
 * of each {@link ReplicationStream} are padded, so that such a link acts as a network partition, which Raft handles.
 */
final class Padding {
    /** Unused by Ratis, so that every release ignores the field. */
    private static final int FIELD_NUMBER = 2_000;

    private static final UnknownFieldSet FIELD = UnknownFieldSet.newBuilder()
            .addField(
                    FIELD_NUMBER,
                    UnknownFieldSet.Field.newBuilder()
                            .addLengthDelimited(ByteString.copyFrom(new byte[Echo.PADDING_BYTES]))
                            .build())
            .build();

    private Padding() {}

    static Message addTo(Message message) {
        return message.toBuilder().setUnknownFields(FIELD).build();
    }
}
