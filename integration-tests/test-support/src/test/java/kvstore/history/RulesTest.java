package kvstore.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests the checker itself: it must report every rule violation and accept everything else. */
class RulesTest {
    private final List<Call> calls = new ArrayList<>();
    private final List<List<Notification>> watches = new ArrayList<>();

    @Test
    void sequentialHistoryIsLinearizable() {
        put(1, 2, "a", "1", 1);
        get(3, 4, entry("a", 1, "1"));
        done(Request.delete("a"), 5, 6, 2);
        get(7, 8, KeyState.absent("a"));

        assertRight();
    }

    @Test
    void readConcurrentWithAWriteMaySeeEitherValue() {
        put(1, 2, "a", "1", 1);
        put(3, 10, "a", "2", 2);
        get(4, 5, entry("a", 1, "1"));
        get(6, 7, entry("a", 2, "2"));

        assertRight();
    }

    @Test
    void laterReadMayNotSeeAnOlderValue() {
        put(1, 2, "a", "1", 1);
        put(3, 10, "a", "2", 2);
        get(4, 5, entry("a", 2, "2"));
        get(6, 7, entry("a", 1, "1"));

        assertWrong("Rule 3", "not so at any moment");
    }

    @Test
    void anOldValueIsFoundAndTheProofIsShort() {
        put(1, 2, "a", "1", 1);
        put(1, 2, "b", "x", 2);
        put(3, 4, "a", "2", 3);
        get(3, 4, entry("b", 2, "x"));
        get(5, 6, entry("a", 1, "1"));

        assertThat(violation().witnesses()).containsExactly(calls.get(2), calls.get(4));
    }

    @Test
    void aReadThatMayBeOldIsWrongOnlyIfItIsOlder() {
        put(1, 2, "a", "1", 1);
        put(5, 6, "a", "2", 2);
        calls.add(Call.read("c", 9, 10, 4, entry("a", 1, "1")));
        assertRight();

        calls.add(Call.read("c", 9, 10, 2, entry("a", 1, "1")));
        assertWrong("Rule 3");
    }

    @Test
    void aReadFromTheFutureIsFound() {
        get(1, 2, entry("a", 1, "1"));
        put(3, 4, "a", "1", 1);

        assertWrong("Rule 3");
    }

    @Test
    void neverWrittenValueIsDetected() {
        get(1, 2, entry("a", 1, "invented"));

        assertWrong("Rule 3: no request has put a=invented");
    }

    @Test
    void versionsThatGoBackAreFound() {
        put(1, 2, "a", "1", 2);
        put(3, 4, "a", "2", 1);

        assertWrong("Rule 3: a request was done as version 1, though version 2 was known");
    }

    @Test
    void oneVersionForTwoEntriesOfAKeyIsFound() {
        put(1, 4, "a", "1", 1);
        put(1, 4, "a", "2", 1);

        assertWrong("Rule 2");
    }

    @Test
    void aConditionThatDidNotHoldIsFound() {
        put(1, 2, "a", "1", 1);
        done(Request.put("a", "2").onlyIf(KeyState.absent("a")), 3, 4, 2);

        assertWrong("Rule 4");
    }

    @Test
    void aRefusalForNothingIsFound() {
        put(1, 2, "a", "1", 1);
        calls.add(Call.refused("c", Request.put("a", "2").onlyIf(KeyState.present("a")), 3, 4, entry("a", 1, "1")));

        assertWrong("Rule 5: a request was refused, though");
    }

    @Test
    void rejectedWriteMustBeInvisible() {
        put(1, 2, "a", "1", 1);
        calls.add(Call.refused("c", Request.put("a", "2").onlyIf(KeyState.absent("a")), 3, 4, entry("a", 1, "1")));
        assertRight();

        get(5, 6, entry("a", 2, "2"));
        assertWrong("Rule 5: a refused request has changed something");
    }

    @Test
    void entryReturnedByARejectionMustBeReal() {
        put(1, 2, "a", "1", 1);
        put(3, 4, "a", "2", 2);
        calls.add(Call.refused("c", Request.put("a", "3").onlyIf(KeyState.absent("a")), 5, 6, entry("a", 1, "1")));

        assertWrong("Rule 3");
    }

    @Test
    void aRequestWithoutAnAnswerMayBeDoneOrNot() {
        calls.add(Call.unanswered("c", Request.put("a", "1"), 1));
        get(2, 3, KeyState.absent("a"));
        get(4, 5, entry("a", 1, "1"));
        calls.add(Call.unanswered("c", Request.put("a", "2"), 6));
        get(7, 8, entry("a", 1, "1"));
        calls.add(Call.unanswered("c", Request.delete("a"), 9));
        get(10, 11, KeyState.absent("a"));

        assertRight();
    }

    @Test
    void undeletedKeyMustRemain() {
        put(1, 2, "a", "1", 1);
        get(3, 4, KeyState.absent("a"));
        calls.add(Call.unanswered("c", Request.delete("a"), 5));

        assertWrong("Rule 3");
    }

    @Test
    void aRequestThatIsDoneTwiceIsFound() {
        calls.add(Call.unanswered("c", Request.put("a", "1"), 1));
        get(2, 3, entry("a", 1, "1"));
        put(4, 5, "a", "2", 2);
        get(6, 7, entry("a", 3, "1"));

        assertWrong("Rule 8: a request was done twice, as version 1 and 3");
    }

    @Test
    void aDeletionThatIsDoneTwiceIsFound() {
        put(1, 2, "a", "1", 1);
        done(Request.delete("a"), 3, 4, 2);
        watch(told(9, Change.put(1, "a", "1"), Change.delete(2, "a"), Change.delete(3, "a")));

        assertWrong("Rule 8: a was deleted more often than requested");
    }

    @Test
    void halfABatchIsFound() {
        done(new Request(null, Map.of("a", "1", "b", "1"), null, Request.FOR_EVER), 1, 2, 1);
        get(3, 4, entry("a", 1, "1"));
        get(5, 6, KeyState.absent("b"));

        assertWrong("Rule 3");
    }

    @Test
    void anEntryMayExpireWhenItsTimeIsOver() {
        done(Request.put("a", "1").expiringAfter(10), 1, 2, 1);
        get(11, 12, KeyState.absent("a"));
        watch(told(11, Change.put(1, "a", "1")), told(12, Change.expire(2, "a")));

        assertRight();
    }

    @Test
    void anEntryMustNotExpireEarly() {
        done(Request.put("a", "1").expiringAfter(10), 1, 2, 1);
        watch(told(5, Change.put(1, "a", "1")), told(10, Change.expire(2, "a")));

        assertWrong("Rule 10");
    }

    @Test
    void aLaterChangeProvesThatAnEntryHadExpired() {
        done(Request.put("a", "1").expiringAfter(10), 1, 2, 1);
        put(5, 6, "b", "x", 3);
        watch(told(20, Change.put(1, "a", "1"), Change.expire(2, "a"), Change.put(3, "b", "x")));

        assertWrong("Rule 10");
    }

    @Test
    void keyWithoutTtlMustNotExpire() {
        put(1, 2, "a", "1", 1);
        watch(told(5, Change.put(1, "a", "1")), told(1_000, Change.expire(2, "a")));

        assertWrong("Rule 10");
    }

    @Test
    void aRenewalMustCount() {
        done(Request.put("a", "1").expiringAfter(10), 1, 2, 1);
        calls.add(Call.touched("c", Request.touch("a", 10), 8, 9, new KeyState("a", 1, null)));
        watch(told(5, Change.put(1, "a", "1")), told(18, Change.expire(2, "a")));
        assertRight();

        watches.clear();
        watch(told(5, Change.put(1, "a", "1")), told(17, Change.expire(2, "a")));
        assertWrong("Rule 10");
    }

    @Test
    void aRenewalWithoutAnAnswerMayCount() {
        done(Request.put("a", "1").expiringAfter(10), 1, 2, 1);
        calls.add(Call.unanswered("c", Request.touch("a", 100), 8));
        watch(told(5, Change.put(1, "a", "1")), told(11, Change.expire(2, "a")));

        assertRight();
    }

    @Test
    @DisplayName("Without a watcher, an entry may disappear after its TTL")
    void expiryMayGoUnseen() {
        done(Request.put("a", "1").expiringAfter(10), 1, 2, 1);
        get(9, 11, KeyState.absent("a"));
        assertRight();

        get(8, 10, KeyState.absent("a"));
        assertWrong("Rule 3");
    }

    @Test
    void unansweredPutMayExpireBeforeAWatchIsReset() {
        keyIsAbsentAfterUnanswered(Request.put("a", "2").expiringAfter(10));
        watch(told(2, Change.put(1, "a", "1")), reset(15));

        assertRight();
    }

    @Test
    void unansweredPutCannotExpireUnseenByACompleteWatch() {
        keyIsAbsentAfterUnanswered(Request.put("a", "2").expiringAfter(10));
        watch(told(2, Change.put(1, "a", "1")));

        assertWrong("Rule 3");
    }

    @Test
    void unansweredPutMustNotExpireEarly() {
        keyIsAbsentAfterUnanswered(Request.put("a", "2").expiringAfter(11));

        assertWrong("Rule 3");
    }

    @Test
    void unansweredPutWithAFalseConditionExplainsNoExpiry() {
        keyIsAbsentAfterUnanswered(Request.put("a", "2").expiringAfter(10).onlyIf(KeyState.absent("a")));

        assertWrong("Rule 3");
    }

    @Test
    void unseenPutAndExpiryNeedTwoRevisions() {
        keyIsAbsentAfterUnanswered(Request.put("a", "2").expiringAfter(10));
        put(14, 15, "a", "3", 3);

        assertWrong("Rule 3");
    }

    @Test
    void ttlOfAnUnansweredPutStartsAfterTheEntryThatItReplaces() {
        calls.add(Call.unanswered("c", Request.put("a", "1").expiringAfter(10), 1));
        put(20, 21, "a", "2", 1);
        get(22, 23, KeyState.absent("a"));

        assertWrong("Rule 3");
    }

    @Test
    void unansweredPutCannotReplaceALaterWriteOfItsClient() {
        calls.add(Call.unanswered("c", Request.put("a", "1").expiringAfter(10), 1));
        calls.add(Call.done("c", Request.put("a", "2"), 2, 3, 1));
        get(22, 23, KeyState.absent("a"));

        assertWrong("Rule 3");
    }

    @Test
    void keyThatExpiresAfterAResetMustBeListed() {
        done(Request.put("a", "1").expiringAfter(10), 1, 2, 1);
        watch(reset(5));

        assertWrong("Rule 13");
    }

    /** The read ends ten time units after the request began. */
    private void keyIsAbsentAfterUnanswered(Request request) {
        put(1, 2, "a", "1", 1);
        calls.add(Call.unanswered("c", request, 3));
        get(12, 13, KeyState.absent("a"));
    }

    @Test
    void fullDescriptionListsAllCallsAndEvents() {
        keyIsAbsentAfterUnanswered(Request.put("b", "2"));
        watch(told(2, Change.put(1, "a", "1")));
        History history = new History(calls, watches);

        assertThat(Rules.violation(history).orElseThrow().describeWith(history))
                .contains("Rule 3", "put b=2 → no answer", watches.get(0).get(0).describe());
    }

    @Test
    void missedWatchEventIsDetected() {
        put(1, 2, "a", "1", 1);
        put(3, 4, "a", "2", 2);
        put(5, 6, "a", "3", 3);
        watch(told(7, Change.put(1, "a", "1")), told(8, Change.put(3, "a", "3")));

        assertWrong("Rule 12: a watch has left out version 2");
    }

    @Test
    void lastChangeMustBeDelivered() {
        put(1, 2, "a", "1", 1);
        watch();

        assertWrong("Rule 12: a watch has left out version 1");
    }

    @Test
    void duplicateEventIsDetected() {
        put(1, 2, "a", "1", 1);
        watch(told(3, Change.put(1, "a", "1")), told(4, Change.put(1, "a", "1")));

        assertWrong("Rule 12: version 1 was delivered again");
    }

    @Test
    void changesInAnotherOrderAreFound() {
        put(1, 2, "a", "1", 1);
        put(1, 2, "a", "2", 2);
        watch(told(3, Change.put(2, "a", "2"), Change.put(1, "a", "1")));

        assertWrong("Rule 12: changes were told in a wrong order");
    }

    @Test
    void aBatchInTwoPiecesIsFound() {
        done(new Request(null, Map.of("a", "1", "b", "1"), null, Request.FOR_EVER), 1, 2, 1);
        watch(told(3, Change.put(1, "a", "1")), told(4, Change.put(1, "b", "1")));

        assertWrong("Rule 12: a batch was not told in one piece");
    }

    @Test
    void twoWatchesMustNotDisagree() {
        put(1, 2, "a", "1", 1);
        calls.add(Call.unanswered("c", Request.delete("a"), 3));
        watch(told(4, Change.put(1, "a", "1"), Change.delete(2, "a")));
        watch(told(4, Change.put(1, "a", "1"), Change.expire(2, "a")));

        assertWrong("Rule 2");
    }

    @Test
    void changeIsReadableOnceAWatchHasDeliveredIt() {
        put(1, 10, "a", "1", 1);
        watch(told(3, Change.put(1, "a", "1")));
        get(4, 5, KeyState.absent("a"));

        assertWrong("Rule 3");
    }

    @Test
    void watchResumesAfterAReset() {
        put(1, 2, "a", "1", 1);
        put(3, 4, "a", "2", 2);
        put(5, 6, "b", "x", 3);
        watch(reset(7, Change.put(2, "a", "2")), told(8, Change.put(3, "b", "x")));

        assertRight();
    }

    @Test
    void eventsAfterAResetMustMatch() {
        put(1, 2, "a", "1", 1);
        put(3, 4, "a", "2", 2);
        put(5, 6, "b", "x", 3);
        watch(reset(7, Change.put(1, "a", "1")), told(8, Change.put(3, "b", "x")));

        assertWrong("Rule 13");
    }

    private void put(long began, long ended, String key, String value, long version) {
        done(Request.put(key, value), began, ended, version);
    }

    private void done(Request request, long began, long ended, long version) {
        calls.add(Call.done("c" + calls.size(), request, began, ended, version));
    }

    private void get(long began, long ended, KeyState seen) {
        calls.add(Call.read("c" + calls.size(), began, ended, 0, seen));
    }

    private static KeyState entry(String key, long version, String value) {
        return new KeyState(key, version, value);
    }

    private void watch(Notification... notification) {
        watches.add(Arrays.asList(notification));
    }

    private static Notification told(long when, Change... events) {
        return new Notification("w", when, false, Arrays.asList(events), false);
    }

    private static Notification reset(long when, Change... entries) {
        return new Notification("w", when, true, Arrays.asList(entries), true);
    }

    private void assertRight() {
        assertThat(Rules.violation(new History(calls, watches))).isEmpty();
    }

    private void assertWrong(String... words) {
        assertThat(violation().toString()).contains(words);
    }

    private Violation violation() {
        return Rules.violation(new History(calls, watches)).orElseThrow();
    }
}
