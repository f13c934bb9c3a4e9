package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** A parsed command, ready to execute. */
sealed interface Action {
    /**
     * An action that computes its reply and changes from the entries that it reads.
     *
     * @param reads the keys whose values are needed
     * @param finds the keys for which only existence and expiry are needed; their values, which may be large, are left
     *     empty
     * @param watches the keys whose {@link KeyStamp} is needed
     * @param decide computes the reply, and must validate everything before making changes. It may be called again with
     *     newer entries after a conflict
     * @param advice appended to the error if the store rejects the write as invalid, which usually means too large
     */
    record OnEntries(
            List<ByteString> reads,
            List<ByteString> finds,
            List<ByteString> watches,
            Function<WriteBuffer, Answer> decide,
            Effect effect,
            String advice)
            implements Action {
        OnEntries(List<ByteString> reads, List<ByteString> finds, Function<WriteBuffer, Answer> decide) {
            this(reads, finds, List.of(), decide, Effect.ANY, "");
        }

        OnEntries with(Effect known) {
            return new OnEntries(reads, finds, watches, decide, known, advice);
        }

        OnEntries withAdvice(String text) {
            return new OnEntries(reads, finds, watches, decide, effect, text);
        }

        boolean readOnly() {
            return effect == Effect.NONE;
        }

        int keyCount() {
            return reads.size() + finds.size();
        }

        boolean needs(ByteString key) {
            return reads.contains(key) || finds.contains(key);
        }
    }

    /** What is known about the changes of an action before it runs. */
    enum Effect {
        /** It changes nothing, and needs no versions. */
        NONE,
        /** It changes a part of its only key's value, which the store rewrites whole. */
        PATCH,
        ANY
    }

    /** A long-running action that is independent of adjacent commands. */
    record Slow(Supplier<CompletableFuture<Answer>> work) implements Action {}

    /** Returns an action with a fixed reply that does not access the store. */
    static OnEntries answer(Answer answer) {
        return new OnEntries(List.of(), List.of(), draft -> answer).with(Effect.NONE);
    }

    /** Returns a blind write: an action that reads nothing. */
    static OnEntries blind(Function<WriteBuffer, Answer> decide) {
        return new OnEntries(List.of(), List.of(), decide);
    }

    static OnEntries on(ByteString key, Function<WriteBuffer, Answer> decide) {
        return new OnEntries(List.of(key), List.of(), decide);
    }

    static OnEntries on(List<ByteString> keys, Function<WriteBuffer, Answer> decide) {
        return new OnEntries(keys, List.of(), decide);
    }

    /** Returns an action with the effect {@link Effect#PATCH}. */
    static OnEntries patch(ByteString key, Function<WriteBuffer, Answer> decide) {
        return on(key, decide).with(Effect.PATCH);
    }

    /** Returns an action that needs a key's existence and expiry, but not its value. */
    static OnEntries onPresence(ByteString key, Function<WriteBuffer, Answer> decide) {
        return onPresence(List.of(key), decide);
    }

    static OnEntries onPresence(List<ByteString> keys, Function<WriteBuffer, Answer> decide) {
        return new OnEntries(List.of(), keys, decide);
    }
}
