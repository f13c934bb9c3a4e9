package kvstore.simple.lsm;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.bench.parts.WeekData;
import kvstore.bench.parts.WeekData.Scratch;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** The skip list and the table of week 2. It is in the week's package, because {@link MemTable} is not public. */
@State(Scope.Thread)
@SuppressWarnings("NullAway.Init") // set up by JMH
public class Week2Benchmark {
    private final WeekData few = new WeekData(WeekData.FEW_ENTRIES);
    private final WeekData many = new WeekData(WeekData.ENTRIES);
    private final List<KeyValue> order = new ArrayList<>(few.shuffled());
    private final SplittableRandom random = new SplittableRandom(1);
    private MemTable smallList;
    private MemTable list;
    private Scratch scratch;
    private SSTable table;

    @Setup
    public void fill() throws IOException {
        smallList = listOf(few.shuffled());
        list = listOf(many.shuffled());
        scratch = Scratch.create();
        table = SSTable.create(scratch.directory(), 0, EntryIterator.of(many.sorted()));
        many.requireAllIn("the skip list", list::get);
        many.requireAllIn("the table", table::get);
    }

    @TearDown
    public void close() throws IOException {
        table.close();
        scratch.close();
    }

    private static MemTable listOf(List<KeyValue> entries) {
        MemTable filled = new MemTable();
        entries.forEach(filled::put);
        return filled;
    }

    @Benchmark
    @OperationsPerInvocation(WeekData.FEW_ENTRIES)
    public Object smallListPut() {
        Collections.shuffle(order, random); // the branch predictor would learn a fixed order
        return listOf(order);
    }

    @Benchmark
    @OperationsPerInvocation(WeekData.ENTRIES)
    public Object listPut() {
        return listOf(many.shuffled());
    }

    @Benchmark
    public @Nullable KeyValue smallListGet() {
        return smallList.get(few.nextKey());
    }

    @Benchmark
    public @Nullable KeyValue listGet() {
        return list.get(many.nextKey());
    }

    @Benchmark
    public @Nullable KeyValue tableGet() throws IOException {
        return table.get(many.nextKey());
    }

    @Benchmark
    public @Nullable KeyValue tableMiss() throws IOException {
        return table.get(many.nextMissingKey());
    }
}
