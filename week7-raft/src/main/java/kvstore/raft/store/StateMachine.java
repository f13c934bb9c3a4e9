package kvstore.raft.store;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;
import kvstore.internal.WriteBatchInternal;
import kvstore.raft.Command;
import kvstore.raft.Entry;
import kvstore.raft.Request;
import kvstore.raft.Rule;

/**
 * The replicated state machine: a key-value store, plus the last response to each client for deduplicating retries.
 * Both are rebuilt from the snapshot and the log at every start, so the store need not be durable.
 */
public final class StateMachine {
    /** A client's last request number and its response, which is the index of the entry that executed the request. */
    private record Answered(long number, long index) {}

    /** Executes commands whose payload is not a batch. It must be deterministic. */
    @FunctionalInterface
    public interface Interpreter {
        /** Applies a committed command to the store, or returns false if its payload is a batch. */
        boolean tryApply(Command command) throws IOException;
    }

    private final KeyValueStore store;
    private final Interpreter interpreter;
    private final Consumer<Rule> because;
    private final SortedMap<String, Answered> answers = new TreeMap<>();

    /**
     * Takes ownership of a store. The first {@link #restore} deletes its existing contents.
     *
     * @param because notified of the rules that this state machine applies
     */
    public StateMachine(KeyValueStore store, Consumer<Rule> because) {
        this(store, command -> false, because);
    }

    /** Creates a state machine that also executes the commands of an interpreter. */
    public StateMachine(KeyValueStore store, Interpreter interpreter, Consumer<Rule> because) {
        this.store = store;
        this.interpreter = interpreter;
        this.because = because;
    }

    /** Encodes a batch as the payload of a {@link Command}. */
    public static byte[] change(WriteBatch batch) {
        Operations operations = WriteBatchInternal.operations(batch);
        return Arrays.copyOf(operations.array(), operations.byteSize());
    }

    /** Applies the next entry. */
    public void apply(Entry entry) throws IOException {
        Command command = entry.command();
        if (command != null && !isRepeated(command.request())) {
            if (!interpreter.tryApply(command)) {
                store.write(batch(command.change()));
            }
            answers.put(
                    command.request().client(), new Answered(command.request().number(), entry.index()));
        }
    }

    /** Detects a duplicate request. Every node has the same records, so a client may retry at any leader. */
    private boolean isRepeated(Request request) {
        Answered last = answers.get(request.client());
        boolean repeated = last != null && request.number() <= last.number();
        if (repeated) {
            because.accept(Rule.REPEATED_REQUEST);
        }
        return repeated;
    }

    private static WriteBatch batch(byte[] change) throws IOException {
        WriteBatch batch = new WriteBatch();
        OperationCursor cursor = new OperationCursor().reset(change, 0, change.length);
        while (cursor.next()) {
            switch (cursor.kind()) {
                case PUT -> batch.put(cursor.key(), cursor.value());
                case DELETE -> batch.delete(cursor.key());
                case DELETE_RANGE -> throw cursor.kind().unsupported();
            }
        }
        if (cursor.malformed()) {
            throw new IOException("a command is no batch: bytes=" + change.length);
        }
        return batch;
    }

    /**
     * Returns the response to a client's last request: the index of the entry that executed it. Retries get the same
     * response.
     *
     * @throws IllegalStateException if this is not the client's last applied request
     */
    public long answer(Request request) {
        Answered last = answers.get(request.client());
        if (last == null || last.number() != request.number()) {
            throw new IllegalStateException("not the last request: request=" + request + " last=" + last);
        }
        return last.index();
    }

    /** Serializes the complete state as of the last applied entry. */
    public byte[] snapshot() throws IOException {
        WriteBatch entries = new WriteBatch();
        try (Cursor cursor = store.scan(KeyRange.all())) {
            while (cursor.next()) {
                entries.put(cursor.key(), cursor.value());
            }
        }
        return Encoding.bytes(out -> {
            out.writeInt(answers.size());
            for (Map.Entry<String, Answered> answer : answers.entrySet()) {
                out.writeUTF(answer.getKey());
                out.writeLong(answer.getValue().number());
                out.writeLong(answer.getValue().index());
            }
            Encoding.writeBytes(out, change(entries));
        });
    }

    /** Replaces the complete state with a snapshot. An empty array is the state of a new cluster. */
    public void restore(byte[] snapshot) throws IOException {
        WriteBatch batch = new WriteBatch();
        try (Cursor cursor = store.scan(KeyRange.all())) {
            while (cursor.next()) {
                batch.delete(cursor.key());
            }
        }
        store.write(batch);
        answers.clear();
        if (snapshot.length > 0) {
            // exercise week8/snapshot
            DataInputStream in = Encoding.reader(snapshot);
            for (int left = in.readInt(); left > 0; left--) {
                answers.put(in.readUTF(), new Answered(in.readLong(), in.readLong()));
            }
            store.write(batch(Encoding.readBytes(in)));
            // exercise ends
        }
    }
}
