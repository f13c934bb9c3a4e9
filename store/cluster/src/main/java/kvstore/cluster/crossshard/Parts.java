package kvstore.cluster.crossshard;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import kvstore.Limits;
import kvstore.cluster.scatter.SlotMap;
import kvstore.cluster.scatter.WriteSplitter;
import kvstore.cluster.state.Steps;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Vote;
import kvstore.net.CrossSlotException;
import kvstore.net.link.ReadConditions;
import kvstore.net.store.ClearWrite;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Unchanged;
import kvstore.net.v1.Write;

/** A write that spans shards, split into the home's part and those of the participants. Immutable. */
final class Parts {

    /** Bounds the positions that a decision adds to its log entry. */
    private static final int MAX_CONDITIONS = Limits.MAX_TRANSACTION_READS;

    /**
     * The conditions and changes of one shard.
     *
     * @param positions as in {@code Decide.positions}
     */
    record Part(String group, Write write, List<Integer> positions) {}

    private record Draft(Write.Builder write, List<Integer> positions) {
        Part build(PlacedGroup shard) {
            return new Part(shard.getGroup(), write.build(), positions);
        }
    }

    private final Part home;
    private final List<Part> participants;

    private Parts(Part home, List<Part> participants) {
        this.home = home;
        this.participants = participants;
    }

    /** @throws CrossSlotException if the write has too many conditions, or lacks a read point */
    static Parts of(Write whole, SlotMap slots) {
        if (whole.getConditionsCount() > MAX_CONDITIONS) {
            throw new CrossSlotException("a batch across shards has at most " + MAX_CONDITIONS
                    + " conditions; split it: conditions=" + whole.getConditionsCount());
        }
        Map<String, Draft> drafts = new HashMap<>();
        Function<PlacedGroup, Draft> draftOf =
                shard -> drafts.computeIfAbsent(shard.getGroup(), first -> draft(whole, shard));
        PlacedGroup home = WriteSplitter.home(whole, slots);
        draftOf.apply(home)
                .write
                .setClient(whole.getClient())
                .setNumber(whole.getNumber())
                .setWaitingFrom(whole.getWaitingFrom());
        int position = 0;
        for (Condition condition : whole.getConditionsList()) {
            position++;
            for (PlacedGroup shard : slots.groupsOf(ReadConditions.range(condition))) {
                Draft draft = draftOf.apply(shard);
                draft.write.addConditions(condition);
                draft.positions.add(position);
            }
        }
        for (Change change : whole.getChangesList()) {
            position++;
            for (PlacedGroup shard : ClearWrite.is(whole) ? slots.groups() : List.of(slots.groupOf(change.getKey()))) {
                Draft draft = draftOf.apply(shard);
                draft.write.addChanges(change);
                if (change.getKind() == Change.Kind.TOUCH) {
                    draft.positions.add(position);
                }
            }
        }
        List<Part> participants = new ArrayList<>();
        for (PlacedGroup shard : slots.groups()) {
            Draft draft = drafts.get(shard.getGroup());
            if (draft != null && !shard.equals(home)) {
                participants.add(draft.build(shard));
            }
        }
        return new Parts(draftOf.apply(home).build(home), participants);
    }

    private static Draft draft(Write whole, PlacedGroup shard) {
        Write.Builder part = Write.newBuilder().setCaller(whole.getCaller()).setUser(whole.getUser());
        if (ReadConditions.isCommit(whole)) {
            part.setReadPoint(whole.getReadPointsList().stream()
                    .filter(point -> shard.getFirstSlot() >= point.getFirstSlot()
                            && shard.getFirstSlot() < point.getFirstSlot() + point.getSlots())
                    .findFirst()
                    .orElseThrow(() -> new CrossSlotException("the commit has no read point for a shard; send all"
                            + " those of the snapshot's lease: firstSlot=" + shard.getFirstSlot())));
        }
        return new Draft(part, new ArrayList<>());
    }

    Part home() {
        return home;
    }

    /** Returns the other parts, in slot order. */
    List<Part> participants() {
        return participants;
    }

    /**
     * Returns the home's part, with each range that spans shards reduced to the entries that no participant has.
     *
     * <p>No shard has an entry that is newer than its read point, so none has more entries than in the snapshot. The
     * total is therefore right only if every share is unchanged.
     *
     * @param votes those of all participants
     */
    Write remainder(List<Vote> votes) {
        Write.Builder remainder = home.write.toBuilder();
        if (ReadConditions.isCommit(home.write) && votes.stream().anyMatch(Vote::hasRefusal)) {
            return remainder.clearConditions().clearChanges().build(); // a share is missing, and the conflict is known
        }
        int range = 0;
        for (int i = 0; i < remainder.getConditionsCount(); i++) {
            if (Steps.spansShards(home.write.getConditions(i))) {
                Unchanged.Builder rest = remainder.getConditionsBuilder(i).getUnchangedBuilder();
                for (Vote vote : votes) {
                    subtract(vote.getShares(range), rest);
                }
                range++;
            }
        }
        return remainder.build();
    }

    private static void subtract(Unchanged share, Unchanged.Builder rest) {
        rest.setEntries(Math.max(-1, rest.getEntries() - share.getEntries())); // -1 matches no range
        if (rest.hasTtlChecksum()) {
            rest.setTtlChecksum(rest.getTtlChecksum() - share.getTtlChecksum());
        }
    }
}
