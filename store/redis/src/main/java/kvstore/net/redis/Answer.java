package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.List;

/** The reply to a command. It is serialized lazily, in order, using the client's protocol version at that time. */
interface Answer {
    Answer OK = out -> out.simple("OK");
    Answer QUEUED = out -> out.simple("QUEUED");
    Answer NOTHING = RespWriter::nothing;
    Answer NO_ARRAY = RespWriter::noArray;
    Answer SILENCE = out -> {};
    Answer ZERO = integer(0);
    Answer ONE = integer(1);

    void write(RespWriter out);

    /** Returns the approximate size of the values in this reply. */
    default long bytes() {
        return 0;
    }

    /** A reply that carries values. */
    record Sized(long bytes, Answer content) implements Answer {
        @Override
        public void write(RespWriter out) {
            content.write(out);
        }
    }

    static long bytes(List<Answer> answers) {
        long bytes = 0;
        for (Answer answer : answers) {
            bytes += answer.bytes();
        }
        return bytes;
    }

    static Answer simple(String text) {
        return out -> out.simple(text);
    }

    static Answer integer(long value) {
        return out -> out.integer(value);
    }

    static Answer bulk(ByteString bytes) {
        return new Bulk(bytes);
    }

    /** A reply with one value. */
    record Bulk(ByteString value) implements Answer {
        @Override
        public void write(RespWriter out) {
            out.bulk(value);
        }

        @Override
        public long bytes() {
            return value.size();
        }
    }

    static Answer strings(List<ByteString> values) {
        return out -> {
            out.array(values.size());
            values.forEach(out::bulk);
        };
    }

    static Answer all(List<Answer> answers) {
        return new Sized(bytes(answers), out -> {
            out.array(answers.size());
            answers.forEach(answer -> answer.write(out));
        });
    }

    /**
     * Returns an error reply.
     *
     * @param text as for {@link RespWriter#error}; line breaks are replaced by spaces
     */
    static Answer error(String text) {
        String line = text.replace('\r', ' ').replace('\n', ' ');
        return out -> out.error(line);
    }
}
