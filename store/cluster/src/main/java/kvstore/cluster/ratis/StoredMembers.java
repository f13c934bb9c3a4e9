package kvstore.cluster.ratis;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import kvstore.CorruptionException;
import kvstore.codec.Crc32c;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.DiscardUnknownFieldsParser;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/**
 * The file format of a configuration entry: the entry, and then its {@code index} field twice more, with the entry's
 * CRC32C and with the index. The last value of a Protobuf field wins, so earlier releases read exactly the entry. They
 * would keep a new field instead, even after changing the entry, and send it to their peers.
 */
final class StoredMembers {
    private StoredMembers() {}

    static byte[] encode(LogEntryProto entry) {
        byte[] bytes = entry.toByteArray();
        UnknownFieldSet.Field trailer = UnknownFieldSet.Field.newBuilder()
                .addVarint(Integer.toUnsignedLong(new Crc32c().of(bytes, 0, bytes.length)))
                .addVarint(entry.getIndex())
                .build();
        return entry.toByteString()
                .concat(trailer.toByteString(LogEntryProto.INDEX_FIELD_NUMBER))
                .toByteArray();
    }

    static LogEntryProto decode(Path file, byte[] content) throws CorruptionException {
        return parse(content)
                .orElseThrow(() -> new CorruptionException(
                        file, 0, "the members of the group", "something else", LogRecovery.REPLACE));
    }

    /** Returns empty if the content is corrupt. Without a checksum, it must be exactly a configuration entry. */
    static Optional<LogEntryProto> parse(byte[] content) {
        try {
            LogEntryProto entry = LogEntryProto.parseFrom(content);
            // A corrupt length or tag can turn the trailer into unknown fields.
            LogEntryProto known =
                    DiscardUnknownFieldsParser.wrap(LogEntryProto.parser()).parseFrom(content);
            boolean isIntact = Arrays.equals(content, encode(entry))
                    || (known.hasConfigurationEntry() && Arrays.equals(content, known.toByteArray()));
            return isIntact ? Optional.of(entry) : Optional.empty();
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }
}
