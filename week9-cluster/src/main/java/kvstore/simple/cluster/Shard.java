package kvstore.simple.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import kvstore.KeyValueStore;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import kvstore.simple.server.Resp;

/** The replicated state machine of a group. It executes the commands that {@link GroupRouter} sends. */
public final class Shard {
    private Shard() {}

    /**
     * Returns the state machine of one node. It must be deterministic and keep all its state in the store, because a
     * snapshot may replace the store's contents between any two commands.
     */
    public static Handler create(KeyValueStore store) {
        // exercise week9/project
        return new Fenced(store, new Commands(store));
    }

    /**
     * Deduplicates and fences requests. Each router has a higher epoch than its predecessors, and numbers its requests,
     * so the latest request and its reply are the only record needed.
     *
     * <pre>
     * EPOCH                           returns a new epoch
     * WRITE epoch number command...   executes a command of week 4
     * RING epoch number [groups]      returns the ring, after replacing it if groups are given
     * </pre>
     */
    private record Fenced(KeyValueStore store, Handler commands) implements Handler {
        private static final byte[] EPOCH = {0, 'e'};
        private static final byte[] RING = {0, 'g'};
        private static final byte[] LAST_REQUEST = {0, 'l'};
        private static final byte[] LAST_REPLY = {0, 'r'};
        private static final int HEADER_WORDS = 3;

        @Override
        public Reply handle(Command command) throws IOException {
            return switch (command.name()) {
                case "EPOCH" -> nextEpoch();
                case "WRITE", "RING" -> executeOnce(command);
                default -> commands.handle(command);
            };
        }

        /** Does not fence, because a delayed duplicate would then lock out the current router. */
        private Reply nextEpoch() throws IOException {
            byte[] last = store.get(EPOCH);
            long epoch = last == null ? 1 : Command.parseNumber(last) + 1;
            store.put(EPOCH, Long.toString(epoch).getBytes(UTF_8));
            return new Reply.Int(epoch);
        }

        private Reply executeOnce(Command request) throws IOException {
            byte[] id = ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(request.number(1))
                    .putLong(request.number(2))
                    .array();
            int order = Arrays.compareUnsigned(id, store.get(LAST_REQUEST));
            if (order < 0) {
                return new Reply.Failure("ERR in doubt: a newer router has taken over; stop this one");
            }
            if (order > 0) {
                ByteArrayOutputStream reply = new ByteArrayOutputStream();
                Resp.writeReply(reply, execute(request));
                store.put(LAST_REQUEST, id);
                store.put(LAST_REPLY, reply.toByteArray());
            }
            return Resp.readReply(new ByteArrayInputStream(requireNonNull(store.get(LAST_REPLY))));
        }

        private Reply execute(Command request) throws IOException {
            List<byte[]> body =
                    request.words().subList(HEADER_WORDS, request.words().size());
            if (request.name().equals("WRITE")) {
                try {
                    return commands.handle(new Command(body));
                } catch (IllegalArgumentException e) {
                    return new Reply.Failure(
                            "ERR " + e.getMessage()); // recorded too, or a duplicate might succeed later
                }
            }
            if (!body.isEmpty()) {
                store.put(RING, body.get(0));
            }
            return new Reply.Bulk(store.get(RING));
        }
        // exercise ends
    }
}
