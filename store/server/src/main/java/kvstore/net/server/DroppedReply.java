package kvstore.net.server;

import com.google.protobuf.ByteString;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Found;
import kvstore.net.v1.Get;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * A reply whose value did not fit into the memory budget, and has to be read again. A refused write is not repeated for
 * that, because it could then take effect after later writes.
 *
 * @param get reads the value, under the ID of the original request
 * @param bytes the size of the whole reply
 * @param refusal {@code null} if the original request is the get
 */
record DroppedReply(Request get, int bytes, @Nullable Refusal refusal) {
    /**
     * What is kept of a refused write.
     *
     * @param ifChanged the reply if the entry that caused the refusal is gone
     */
    record Refusal(Reply withoutValue, int valueHash, Reply ifChanged) {}

    static boolean hasValue(Reply reply) {
        return reply.hasFound() || reply.getWritten().getCurrent().hasValue();
    }

    /** Returns {@code null} if the value cannot be read again, like the result of an etcd command. */
    static @Nullable DroppedReply of(Request request, Reply reply) {
        if (request.hasGet()) {
            return new DroppedReply(request, reply.getSerializedSize(), null);
        }
        ByteString key = refusedKey(request.getWrite(), reply.getWritten().getRefusedCondition());
        if (key == null) {
            return null;
        }
        Request get = request.toBuilder()
                .clearSuccessors()
                .setGet(Get.newBuilder().setKey(key))
                .build();
        Found current = reply.getWritten().getCurrent();
        Reply withoutValue = withCurrent(reply, current.toBuilder().clearValue().build());
        Refusal refusal = new Refusal(withoutValue, current.getValue().hashCode(), ifChanged(request, reply));
        return new DroppedReply(get, reply.getSerializedSize(), refusal);
    }

    private static @Nullable ByteString refusedKey(Write write, int position) {
        return position > 0 && position <= write.getConditionsCount()
                ? write.getConditions(position - 1).getKey()
                : null; // a touch is refused only for an absent key
    }

    /** Both replies make the client send the write again. */
    private static Reply ifChanged(Request request, Reply reply) {
        if (request.getWrite().getClient() != 0) {
            return reply.toBuilder()
                    .setWritten(reply.getWritten().toBuilder().clearCurrent())
                    .build();
        }
        return Failures.reply(
                request.getId(),
                Failures.of(
                        Reason.UNAVAILABLE,
                        "a condition failed, and its key changed while the reply waited for memory; send the write again"));
    }

    private static Reply withCurrent(Reply reply, Found current) {
        return reply.toBuilder()
                .setWritten(reply.getWritten().toBuilder().setCurrent(current))
                .build();
    }

    /** Returns the reply to the original request, given that to the get. */
    Reply restore(Reply read) {
        if (refusal == null) {
            return read;
        }
        Found now = read.getFound();
        Found then = refusal.withoutValue.getWritten().getCurrent();
        // A single server can return a value that is newer than its version.
        boolean isUnchanged = now.hasValue()
                && now.getVersion() == then.getVersion()
                && now.getValue().hashCode() == refusal.valueHash;
        return isUnchanged
                ? withCurrent(
                        refusal.withoutValue,
                        then.toBuilder().setValue(now.getValue()).build())
                : refusal.ifChanged;
    }
}
