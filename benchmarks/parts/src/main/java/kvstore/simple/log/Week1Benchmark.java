package kvstore.simple.log;

import java.io.IOException;
import java.util.List;
import kvstore.bench.parts.WeekData;
import kvstore.bench.parts.WeekData.Scratch;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.SimpleStore;
import kvstore.simple.map.SimpleMapFactory;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** The write-ahead log and the map of week 1. */
public class Week1Benchmark {
    /** An empty log for each iteration, which bounds the size of the file. */
    @State(Scope.Thread)
    @SuppressWarnings("NullAway.Init") // set up by JMH
    public static class EmptyLog {
        private final List<KeyValue> batch = new WeekData(100).shuffled();
        private final List<KeyValue> single = List.of(batch.getFirst());
        private Scratch scratch;
        private WriteAheadLog log;

        @Setup(Level.Iteration)
        public void open() throws IOException {
            scratch = Scratch.create();
            log = new WriteAheadLog(scratch.directory());
            log.rewrite(EntryIterator.of(List.of()));
        }

        @TearDown(Level.Iteration)
        public void close() throws IOException {
            log.close();
            scratch.close();
        }
    }

    /** A store that contains all entries. */
    @State(Scope.Thread)
    @SuppressWarnings("NullAway.Init") // set up by JMH
    public static class FullMap {
        private final WeekData data = new WeekData(WeekData.ENTRIES);
        private Scratch scratch;
        private SimpleStore store;

        @Setup
        public void fill() throws IOException {
            scratch = Scratch.create();
            WriteAheadLog log = new WriteAheadLog(scratch.directory());
            store = new SimpleMapFactory().newStore(scratch.directory(), log, Long.MAX_VALUE);
            store.flush(); // creates the log
            store.write(data.shuffled(), false);
            data.requireAllIn("the map", key -> new KeyValue(key, store.get(key)));
        }

        @TearDown
        public void close() throws IOException {
            store.close();
            scratch.close();
        }
    }

    @Benchmark
    public void append(EmptyLog state) throws IOException {
        state.log.append(state.single);
    }

    @Benchmark
    public void appendAndSync(EmptyLog state) throws IOException {
        state.log.append(state.single);
        state.log.sync();
    }

    @Benchmark
    public void appendBatchAndSync(EmptyLog state) throws IOException {
        state.log.append(state.batch);
        state.log.sync();
    }

    @Benchmark
    public byte @Nullable [] mapGet(FullMap state) throws IOException {
        return state.store.get(state.data.nextKey());
    }
}
