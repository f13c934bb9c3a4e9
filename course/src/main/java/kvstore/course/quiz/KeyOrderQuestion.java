package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.lab.Promise;

/** Asks in which order a scan returns keys. */
final class KeyOrderQuestion implements QuestionKind {
    private static final List<String> NUMBERS = List.of("9", "10", "100");
    private static final List<String> WORDS = List.of("ant", "Bee", "an", "Zoo");
    private static final List<String> OTHERS = List.of("été", "~", "_a");

    @Override
    public String title() {
        return "the order of keys";
    }

    @Override
    public Question draw(SplittableRandom random) {
        List<String> some = new ArrayList<>();
        some.addAll(RandomChoices.some(NUMBERS, random, 2));
        some.addAll(RandomChoices.some(WORDS, random, 2));
        some.add(RandomChoices.one(OTHERS, random));
        List<String> keys = RandomChoices.some(some, random, some.size());
        return Question.choice(
                List.of(
                        "Five keys are put into a store with the engine week1, in this order:",
                        "  " + String.join(" ", keys)),
                "In which order does a scan show them?",
                List.of(
                        new CandidateAnswer(
                                sorted(keys, KeyOrderQuestion::bytewise),
                                "Keys are compared byte by byte, as numbers from 0 to 255. If one key is a prefix of"
                                        + " another, it comes first. So digits come before capital letters, then come"
                                        + " small letters, and characters outside ASCII come last."),
                        new CandidateAnswer(
                                sorted(
                                        keys,
                                        Comparator.comparingLong(KeyOrderQuestion::asNumber)
                                                .thenComparing(KeyOrderQuestion::bytewise)),
                                "A key is a sequence of bytes. The store does not know that some of them are the"
                                        + " digits of a number. To sort numbers by value, write them with leading"
                                        + " zeros."),
                        new CandidateAnswer(
                                sorted(keys, String.CASE_INSENSITIVE_ORDER),
                                "That is the order in a dictionary. For the store, 'B' is 66 and 'a' is 97."),
                        new CandidateAnswer(
                                sorted(
                                        keys,
                                        (one, other) ->
                                                Arrays.compare(EngineFixture.bytes(one), EngineFixture.bytes(other))),
                                "That would be the order of signed bytes, from -128 to 127, as Java has them."),
                        new CandidateAnswer(
                                String.join(" ", keys),
                                "That is the order in the log. The map sorts its keys, because a scan reads a range"
                                        + " of keys.")),
                random,
                () -> scanned(keys),
                new AnswerExplanation(Promise.P13, "P13.2", Chapters.DURABILITY));
    }

    private static int bytewise(String one, String other) {
        return Arrays.compareUnsigned(EngineFixture.bytes(one), EngineFixture.bytes(other));
    }

    private static long asNumber(String key) {
        return NUMBERS.contains(key) ? Long.parseLong(key) : Long.MAX_VALUE;
    }

    private static String sorted(List<String> keys, Comparator<String> order) {
        return String.join(" ", keys.stream().sorted(order).toList());
    }

    private static Observation scanned(List<String> keys) throws IOException {
        List<String> shown = new ArrayList<>();
        List<String> description = new ArrayList<>();
        try (KeyValueStore store =
                EngineFixture.of(EngineFixture.WEEK1, Durability.OS).open()) {
            for (String key : keys) {
                store.put(EngineFixture.bytes(key), EngineFixture.bytes("-"));
            }
            try (Cursor cursor = store.scan(KeyRange.all())) {
                while (cursor.next()) {
                    shown.add(EngineFixture.text(cursor.key()));
                    description.add(HexFormat.ofDelimiter(" ").formatHex(cursor.key()) + "  "
                            + EngineFixture.text(cursor.key()));
                }
            }
        }
        return new Observation(String.join(" ", shown), description);
    }
}
