package kvstore.course.learn;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.eclipse.jgit.diff.Edit;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.Sequence;
import org.eclipse.jgit.diff.SequenceComparator;
import org.eclipse.jgit.merge.MergeAlgorithm;
import org.eclipse.jgit.merge.MergeChunk;

/** A three-way merge of lines, with JGit's algorithm and Git's conflict markers. */
final class LineMerge {
    /** The first line of a conflict. */
    static final String CONFLICT = "<<<<<<< yours";

    private static final SequenceComparator<Lines> BY_KEY = new SequenceComparator<>() {
        @Override
        public boolean equals(Lines a, int i, Lines b, int j) {
            return a.keys.get(i).equals(b.keys.get(j));
        }

        @Override
        public int hash(Lines lines, int i) {
            return lines.keys.get(i).hashCode();
        }
    };

    private LineMerge() {}

    private static final class Lines extends Sequence {
        private final List<String> keys;

        Lines(List<String> keys) {
            this.keys = keys;
        }

        @Override
        public int size() {
            return keys.size();
        }
    }

    /** Applies the changes from {@code base} to {@code newer} to {@code own}. Indentation never conflicts. */
    static String of(String base, String own, String newer) {
        List<List<String>> sides = Stream.of(base, own, newer)
                .<List<String>>map(text -> new ArrayList<>(Exercises.lines(text)))
                .toList();
        combineAppended(sides.get(0), sides.get(1), sides.get(2));
        List<String> merged = merge(sides, UnaryOperator.identity());
        if (merged.contains(CONFLICT)) {
            merged = merge(sides, Layout::ignore);
            // Each line takes the whitespace of the side that has changed it.
            List<String> ofBase = withWhitespaceOf(sides.get(0), merged);
            List<String> ofOwn = withWhitespaceOf(sides.get(1), merged);
            List<String> ofNewer = withWhitespaceOf(sides.get(2), merged);
            for (int i = 0; i < merged.size(); i++) {
                merged.set(i, ofOwn.get(i).equals(ofBase.get(i)) ? ofNewer.get(i) : ofOwn.get(i));
            }
        }
        return String.join("\n", merged);
    }

    /** If both sides have added members at the end of the class, moves them all to {@code own} to avoid a conflict. */
    private static void combineAppended(List<String> base, List<String> own, List<String> newer) {
        List<String> ofOwn = appended(base, own);
        List<String> ofNewer = appended(base, newer);
        if (!ofOwn.isEmpty()) {
            if (!Layout.contains(ofOwn, ofNewer)) {
                ofOwn.addAll(0, ofNewer);
            }
            ofNewer.clear();
        }
    }

    /** Returns a view of the lines that a side has inserted before the closing brace of the class. */
    private static List<String> appended(List<String> base, List<String> side) {
        for (Edit edit : new HistogramDiff().diff(BY_KEY, new Lines(base), new Lines(side))) {
            if (edit.getType() == Edit.Type.INSERT && edit.getBeginA() == base.lastIndexOf("}")) {
                return side.subList(edit.getBeginB(), edit.getEndB());
            }
        }
        return new ArrayList<>();
    }

    private static List<String> merge(List<List<String>> sides, UnaryOperator<List<String>> toKeys) {
        List<Lines> keys = sides.stream().map(toKeys).map(Lines::new).toList();
        List<String> merged = new ArrayList<>();
        for (MergeChunk chunk : new MergeAlgorithm().merge(BY_KEY, keys.get(0), keys.get(1), keys.get(2))) {
            MergeChunk.ConflictState state = chunk.getConflictState();
            if (state == MergeChunk.ConflictState.BASE_CONFLICTING_RANGE) {
                continue;
            }
            if (state != MergeChunk.ConflictState.NO_CONFLICT) {
                merged.add(state == MergeChunk.ConflictState.FIRST_CONFLICTING_RANGE ? CONFLICT : "=======");
            }
            merged.addAll(sides.get(chunk.getSequenceIndex()).subList(chunk.getBegin(), chunk.getEnd()));
            if (state == MergeChunk.ConflictState.NEXT_CONFLICTING_RANGE) {
                merged.add(">>>>>>> update");
            }
        }
        return merged;
    }

    /** Returns {@code lines}, each replaced by its counterpart in {@code side} if it has one. */
    private static List<String> withWhitespaceOf(List<String> side, List<String> lines) {
        List<String> result = new ArrayList<>();
        int at = 0;
        for (Edit edit :
                new HistogramDiff().diff(BY_KEY, new Lines(Layout.ignore(side)), new Lines(Layout.ignore(lines)))) {
            result.addAll(side.subList(at, edit.getBeginA()));
            result.addAll(lines.subList(edit.getBeginB(), edit.getEndB()));
            at = edit.getEndA();
        }
        result.addAll(side.subList(at, side.size()));
        return result;
    }
}
