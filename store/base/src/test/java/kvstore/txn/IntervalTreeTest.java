package kvstore.txn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.KeyRange;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

class IntervalTreeTest {
    private final SplittableRandom random = new SplittableRandom(Setting.seed());
    private final IntervalTree<Item> tree = new IntervalTree<>();

    private record Item(int id, KeyRange range) {}

    private record Added(Item item, IntervalTree.Node<Item> node) {}

    @Test
    void findsAnOverlapExactlyIfAListHasOne() {
        List<Added> model = new ArrayList<>();
        for (int step = 0; step < 10_000; step++) {
            if (random.nextInt(60) >= model.size()) {
                Item item = new Item(step, anyRange());
                model.add(new Added(item, tree.add(item.range(), item)));
            } else {
                tree.remove(model.remove(random.nextInt(model.size())).node());
            }
            KeyRange query = anyRange();

            Item found = tree.findOverlapping(query);

            List<Item> overlapping = model.stream()
                    .map(Added::item)
                    .filter(item -> !item.range().intersection(query).isEmpty())
                    .toList();
            assertThat(found == null ? overlapping.isEmpty() : overlapping.contains(found))
                    .as("step %d: %s found %s among %s", step, query, found, overlapping)
                    .isTrue();
        }
    }

    @Test
    void equalRangesDoNotMakeTheTreeDeepEnoughToOverflowTheStack() {
        KeyRange hot = KeyRange.only(new byte[] {1});
        List<IntervalTree.Node<Item>> nodes = new ArrayList<>();
        for (int i = 0; i < 50_000; i++) {
            nodes.add(tree.add(hot, new Item(i, hot)));
        }

        nodes.forEach(tree::remove);

        assertThat(tree.findOverlapping(KeyRange.all())).isNull();
    }

    private KeyRange anyRange() {
        int from = random.nextInt(1, 240);
        byte[] start = {(byte) from};
        return switch (random.nextInt(100)) {
            case 0 -> KeyRange.of(null, start);
            case 1 -> KeyRange.of(start, null);
            default ->
                random.nextBoolean()
                        ? KeyRange.only(start)
                        : KeyRange.of(start, new byte[] {(byte) (from + random.nextInt(1, 10))});
        };
    }
}
