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

    static Answer simple(String text) {
        return out -> out.simple(text);
    }

    static Answer integer(long value) {
        return new Count(value);
    }

    /** An integer reply that can be summed. */
    record Count(long value) implements Answer {
        @Override
        public void write(RespWriter out) {
            out.integer(value);
        }
    }

    /** Sums integer replies. If one reply is an error, returns that instead. */
    static Answer sum(List<Answer> answers) {
        long sum = 0;
        for (Answer answer : answers) {
            if (!(answer instanceof Count count)) {
                return answer;
            }
            sum += count.value();
        }
        return integer(sum);
    }

    static Answer bulk(ByteString bytes) {
        return out -> out.bulk(bytes);
    }

    static Answer strings(List<ByteString> values) {
        return out -> {
            out.array(values.size());
            values.forEach(out::bulk);
        };
    }

    static Answer all(List<Answer> answers) {
        return out -> {
            out.array(answers.size());
            answers.forEach(answer -> answer.write(out));
        };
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
