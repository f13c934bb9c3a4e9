package kvstore.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.docs.WorkedExample;
import kvstore.io.sim.SimulatedDisk;
import kvstore.raft.Message.Append;
import kvstore.raft.Message.Appended;
import kvstore.raft.Message.Vote;
import kvstore.raft.Message.Voted;
import kvstore.raft.store.LogStore;
import kvstore.simple.map.SimpleMapEngine;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks the worked examples of week 7. It is outside the week's module, because a working copy has no chapters. */
class RaftExamplesTest {
    private static final Settings SETTINGS = new Settings(10, 3, 8);

    private RaftNode node = node(stored(3, 0, null, ""));
    private List<Effect> effects = List.of();

    @Test
    void onlyChangedStateIsSaved() throws Exception {
        WorkedExample example = WorkedExample.of("save");
        State state = new State("n1", stored(3, 1, null, ""), SETTINGS);

        for (String change : List.of("none", "vote = \"n2\"", "none since then")) {
            state.vote = change.equals("none") ? null : "n2";
            state.send("n2", new Voted("n1", 1, false, true));
            effects = state.takeEffects();
            example.hasRow(change, describedEffects());
        }
    }

    @Test
    void termOfAMessageDecidesItsFate() throws Exception {
        WorkedExample example = WorkedExample.of("vote/terms");
        node = node(stored(3, 3, "n2", ""));

        for (Message message : List.of(new Vote("n3", 2, false, 0, 0), heartbeat("n2", 3), heartbeat("n3", 4))) {
            receive(message);
            String kind = message instanceof Vote ? "RequestVote" : "AppendEntries";
            example.hasRow(
                    kind + " from " + message.from() + ", term " + message.term(),
                    node.status().term(),
                    node.status().vote(),
                    sentTo(message.from()) instanceof Voted ? "rejected" : "handled");
        }
    }

    @Test
    void eachTermHasOneVote() throws Exception {
        WorkedExample example = WorkedExample.of("vote/grant");

        for (String row : List.of("from n2, term 1", "from n3, term 1", "from n2, term 1, again", "from n3, term 2")) {
            String[] words = row.split(",? ", -1);
            receive(new Vote(words[1], Long.parseLong(words[3]), false, 0, 0));
            example.hasRow(
                    row, ((Voted) sentTo(words[1])).granted(), node.status().vote());
        }
    }

    @Test
    void electionSavesBeforeItsRequests() throws Exception {
        node = node(stored(3, 5, null, ""));

        campaign("n2");

        WorkedExample.of("campaign").contains("effects: " + describedEffects() + ".");
    }

    @Test
    void majorityHasReachedTheShownNumbers() throws Exception {
        for (String row : List.of("9, 2, 7", "7, 9, 2, 5", "1, 0, 0, 1", "1, 0, 0, 1, 1")) {
            long[] numbers =
                    Stream.of(row.split(", ", -1)).mapToLong(Long::parseLong).toArray();
            State state = new State("n1", stored(numbers.length, 0, null, ""), SETTINGS);

            long reached = state.reachedByMajority(name -> numbers[name.charAt(1) - '1']);

            String sorted =
                    Arrays.stream(numbers).sorted().mapToObj(Long::toString).collect(joining(", "));
            WorkedExample.of("lead/majority").hasRow(row, sorted, reached);
        }
    }

    @Test
    void thirdVoterElects() throws Exception {
        node = node(stored(5, 0, null, ""));
        campaign("n2", "n3");

        for (String row : List.of("n2 grants", "n2 grants again", "n3 rejects", "n4 grants")) {
            receive(new Voted(row.substring(0, 2), 1, false, row.contains("grants")));
            WorkedExample.of("lead/count").hasRow(row, node.status().role());
        }
    }

    @Test
    void followerReplacesOnlyConflictingEntries() throws Exception {
        node = node(stored(3, 2, null, "1 2 2"));

        for (String terms : List.of("3", "1 3", "1")) {
            long previous = terms.equals("3") ? 2 : 1;
            receive(new Append("n2", 3, 0, previous, 1, entries(previous + 1, terms), 0));
            Appended response = (Appended) sentTo("n2");
            String log = node.status().log().from(1, 9).stream()
                    .map(entry -> Long.toString(entry.term()))
                    .collect(joining(" "));
            WorkedExample.of("append")
                    .hasRow(
                            "index " + previous + ", term 1",
                            terms,
                            response.accepted() ? text(response) : "rejected",
                            log);
        }
    }

    @Test
    void newLeaderSendsItsEmptyEntry() throws Exception {
        elect(2, "1 1");

        WorkedExample.of("replicate/send").contains("Each follower gets " + requestTo("n2") + ".");
    }

    /** Our leader pipelines. Without that, the next index would still be the first index of the request in flight. */
    @Test
    void repairMovesTheShownIndexes() throws Exception {
        elect(2, "1 1");
        Appended rejection = new Appended("n3", 3, 0, false, 1);

        for (Appended response : List.of(rejection, new Appended("n3", 3, 0, true, 3), rejection)) {
            String request = requestTo("n3");
            receive(response);
            long next = requestTo("n3").equals("nothing")
                    ? progress("n3", "next")
                    : ((Append) sentTo("n3")).previousIndex() + 1;
            WorkedExample.of("replicate/repair").hasRow(request, text(response), next, progress("n3", "match"));
        }
    }

    @Test
    void thirdTickSendsAHeartbeat() throws Exception {
        elect(2, "1 1");
        receive(new Appended("n2", 3, 0, true, 3));

        for (int tick = 1; tick <= 3; tick++) {
            ticks(1);
            WorkedExample.of("replicate/heartbeat").hasRow(tick, requestTo("n2"));
        }
    }

    @Test
    void acknowledgementsCommitTheShownEntries() throws Exception {
        elect(0, "");
        write("c1");
        write("c2");

        for (String row : List.of("n2 acknowledges 2", "n3 acknowledges 2", "n3 acknowledges 3")) {
            String[] words = row.split(" ", -1);
            receive(new Appended(words[0], 1, 0, true, Long.parseLong(words[2])));
            WorkedExample.of("commit").hasRow(row, node.status().commit(), describedEffects());
        }
    }

    @Test
    void olderLogsAreRefused() throws Exception {
        for (String log : List.of("1 1", "1 1 1 1", "1 1 2", "1 3")) {
            node = node(stored(3, 2, null, "1 1 2"));
            Entry last = entries(1, log).get(entries(1, log).size() - 1);

            receive(new Vote("n2", 4, false, last.index(), last.term()));

            WorkedExample.of("compare-logs").hasRow(log, last.term(), last.index(), !((Voted) sentTo("n2")).granted());
        }
    }

    @Test
    void oldEntryWaitsForOneOfTheLeadersTerm() throws Exception {
        elect(2, "1");

        for (long index = 1; index <= 2; index++) {
            receive(new Appended("n2", 3, 0, true, index));
            WorkedExample.of("old-terms")
                    .hasRow(
                            index,
                            node.status().log().termAt(index),
                            node.status().commit());
        }
    }

    @Test
    void savesLeaveTheShownKeys() throws Exception {
        WorkedExample example = WorkedExample.of("persist");
        StoreOptions options = StoreOptions.defaults().withDisk(new SimulatedDisk());
        try (KeyValueStore store = new SimpleMapEngine().open(Path.of("/log"), options)) {
            LogStore log = new LogStore(store, List.of("n1"));
            log.load();

            log.save(new Effect.Save(2, "n2", 1, entries(1, "1 2 2"), null));
            example.hasRow(2, "n2", 1, "1 2 2", keysWithoutSnapshot(store));
            log.save(new Effect.Save(3, null, 2, entries(2, "3"), null));
            example.hasRow(3, null, 2, "3", keysWithoutSnapshot(store));
        }
    }

    @Test
    void termRisesOnlyAfterThePreVote() throws Exception {
        WorkedExample example = WorkedExample.of("pre-vote");
        node = node(stored(3, 4, null, ""));

        for (String row : List.of("timeout", "no response, and another timeout")) {
            ticks(10);
            example.hasRow(row, node.status().role(), node.status().term());
        }
        receive(new Voted("n2", 4, true, true));
        example.hasRow(
                "n2 grants the pre-vote", node.status().role(), node.status().term());
    }

    @Test
    void leaderIsHeardForTheMinimumTimeout() throws Exception {
        State state = new State("n1", stored(3, 1, null, ""), SETTINGS);
        Elections elections = new Elections(state, (term, attempt) -> 17);
        state.leader = "n2";

        IntStream.range(0, 8).forEach(tick -> elections.tick());
        for (int tick = 9; tick <= 10; tick++) {
            elections.tick();
            WorkedExample.of("stickiness").hasRow(tick, elections.hearsLeader());
        }
    }

    @Test
    void quorumFallsSilentAtTheShownTick() throws Exception {
        elect(0, "");
        ticks(3);
        receive(new Appended("n3", 1, 0, true, 1));
        ticks(1);
        receive(new Appended("n2", 1, 0, true, 1));
        ticks(8);

        for (int tick = 13; tick <= 14; tick++) {
            ticks(1);
            long second = progress("n2", "heardTick");
            WorkedExample.of("check-quorum")
                    .hasRow(
                            field(field(node, "leader"), "tick"),
                            tick + ", " + second + ", " + progress("n3", "heardTick"),
                            second,
                            WorkedExample.invoke(field(node, "leader"), "isQuorumSilent"));
        }
    }

    @Test
    void pipelineGoesBackAfterALostRequest() throws Exception {
        WorkedExample example = WorkedExample.of("pipeline");
        elect(0, "");
        receive(new Appended("n2", 1, 0, true, 1));

        write("c1");
        example.hasRow("a write", requestTo("n2"), progress("n2", "next"));
        write("c2");
        example.hasRow("another write", requestTo("n2"), progress("n2", "next"));
        receive(new Appended("n2", 1, 0, false, 1));
        example.hasRow("rejected, index 1", requestTo("n2"), progress("n2", "next"));
    }

    private static RaftNode node(Stored stored) {
        return new RaftNode("n1", stored, (term, attempt) -> SETTINGS.electionTicks(), SETTINGS);
    }

    private static Stored stored(int nodes, long term, @Nullable String vote, String log) {
        List<String> members =
                IntStream.rangeClosed(1, nodes).mapToObj(number -> "n" + number).toList();
        return new Stored(term, vote, Snapshot.first(members), entries(1, log));
    }

    private static List<Entry> entries(long firstIndex, String terms) {
        List<Entry> entries = new ArrayList<>();
        for (String term : terms.isEmpty() ? new String[0] : terms.split(" ", -1)) {
            entries.add(new Entry(firstIndex + entries.size(), Long.parseLong(term), null, null));
        }
        return entries;
    }

    private static Append heartbeat(String leader, long term) {
        return new Append(leader, term, 1, 0, 0, List.of(), 0);
    }

    private void campaign(String... preVoters) {
        ticks(SETTINGS.electionTicks());
        Stream.of(preVoters)
                .forEach(voter -> receive(new Voted(voter, node.status().term(), true, true)));
    }

    /** Starts a node in a term, and makes it the leader of the next one. */
    private void elect(long term, String log) {
        node = node(stored(3, term, null, log));
        campaign("n2");
        receive(new Voted("n2", term + 1, false, true));
    }

    private void ticks(int count) {
        IntStream.range(0, count).forEach(tick -> effects = node.step(new Event.Tick()));
    }

    private void receive(Message message) {
        effects = node.step(new Event.Received(message));
    }

    private void write(String client) {
        effects = node.step(new Event.Write(new Command(new Request(client, 1), new byte[0])));
    }

    private Stream<Message> messagesTo(String name) {
        return effects.stream()
                .flatMap(effect ->
                        effect instanceof Effect.Send send && send.to().equals(name)
                                ? Stream.of(send.message())
                                : Stream.empty());
    }

    private Message sentTo(String name) {
        return messagesTo(name).findFirst().orElseThrow();
    }

    private String requestTo(String name) {
        return messagesTo(name)
                .findFirst()
                .map(message -> text((Append) message))
                .orElse("nothing");
    }

    private static String text(Append request) {
        String indexes = request.entries().stream()
                .map(entry -> Long.toString(entry.index()))
                .collect(joining(" and "));
        String entries =
                indexes.isEmpty() ? "no entries" : (request.entries().size() == 1 ? "entry " : "entries ") + indexes;
        return entries + ", after index " + request.previousIndex() + " of term " + request.previousTerm();
    }

    private static String text(Appended response) {
        return (response.accepted() ? "accepted" : "rejected") + ", index " + response.index();
    }

    private String describedEffects() {
        List<String> texts = new ArrayList<>();
        for (Effect effect : effects) {
            if (effect instanceof Effect.Save save) {
                texts.add("Save(term " + save.term() + ", vote " + save.vote() + ")");
            } else if (effect instanceof Effect.Send send) {
                texts.add(
                        send.message() instanceof Vote vote
                                ? "RequestVote(term " + vote.term() + ") to " + send.to()
                                : "Send");
            } else if (effect instanceof Effect.Apply apply) {
                texts.add("Apply " + apply.entry().index());
            } else if (effect instanceof Effect.Answer answer) {
                texts.add("Answer " + answer.request().client());
            }
        }
        return texts.isEmpty() ? "nothing" : String.join(", ", texts);
    }

    private long progress(String follower, String name) throws ReflectiveOperationException {
        return (Long) field(WorkedExample.invoke(field(node, "leader"), "progress", follower), name);
    }

    private static Object field(Object target, String name) throws ReflectiveOperationException {
        Field field = target.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(target);
    }

    private static String keysWithoutSnapshot(KeyValueStore store) throws Exception {
        List<String> keys = new ArrayList<>();
        try (Cursor cursor = store.scan(KeyRange.all())) {
            while (cursor.next()) {
                keys.add(new String(cursor.key(), UTF_8).replaceFirst(" 0+", " "));
            }
        }
        keys.remove("snapshot");
        return String.join(", ", keys);
    }
}
