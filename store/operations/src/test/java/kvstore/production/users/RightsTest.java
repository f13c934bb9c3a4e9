package kvstore.production.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.KeyRange;
import kvstore.net.RefusedException;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Flush;
import kvstore.net.v1.Request;
import kvstore.net.v1.Unchanged;
import kvstore.net.v1.Write;
import kvstore.repeat.Setting;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Random users and requests, compared with a model that lists every key. */
class RightsTest {
    /** Includes 0xFF, because a prefix that ends with it has no upper bound of the same length. */
    private static final byte[] LETTERS = {0, 'a', (byte) 0xFE, (byte) 0xFF};

    private static final int LONGEST = 3;
    private static final int TRIES = 3_000;

    private final Random random = new Random(Setting.seed());

    @Test
    void aWriteIsAllowedIfAllItsKeysAre() {
        for (int i = 0; i < TRIES; i++) {
            Rights rights = anyRights();
            List<ByteString> compared = keys(2, LONGEST);
            List<ByteString> changed = keys(2, LONGEST);
            Write.Builder write = Write.newBuilder();
            compared.forEach(key ->
                    write.addConditions(Condition.newBuilder().setKey(key).setAbsent(true)));
            changed.forEach(
                    key -> write.addChanges(Change.newBuilder().setKey(key).setKindValue(random.nextInt(3))));

            assertThat(allows(() ->
                            rights.check(Request.newBuilder().setWrite(write).build())))
                    .as("%s, %s", rights, write)
                    .isEqualTo(!(rights.reads().isEmpty() && rights.writes().isEmpty())
                            && compared.stream().allMatch(key -> mayRead(rights, key))
                            && changed.stream()
                                    .allMatch(key -> rights.writes().stream().anyMatch(key::startsWith)));
        }
    }

    @Test
    void transactionNeedsReadAccessToTheWholeRangeOfACondition() {
        Rights rights = new Rights("shop", List.of(), List.of(ByteString.copyFromUtf8("a:")), false);

        assertThat(allows(() -> rights.check(commit("a:", "a;")))).isTrue();
        assertThat(allows(() -> rights.check(commit("a:", "b")))).isFalse();
        assertThat(allows(() -> rights.check(commit("a:", "")))).isFalse();
    }

    @Test
    void conditionWhoseRangeEndsBeforeItsStartIsInvalid() {
        RefusedException refused = catchThrowableOfType(
                RefusedException.class, () -> Rights.all("admin").check(commit("b", "a")));

        assertThat(refused.reason()).isEqualTo(Reason.INVALID);
    }

    private static Request commit(String from, String to) {
        Condition.Builder read = Condition.newBuilder()
                .setKey(ByteString.copyFromUtf8(from))
                .setUnchanged(Unchanged.newBuilder().setTo(ByteString.copyFromUtf8(to)));
        return Request.newBuilder()
                .setWrite(Write.newBuilder().addConditions(read))
                .build();
    }

    @Test
    void noRangeIsAllowedThatHasAForbiddenKey() {
        List<ByteString> all = allKeys(ByteString.EMPTY).toList();
        int allowed = 0;
        for (int i = 0; i < TRIES; i++) {
            Rights rights = anyRights();
            KeyRange range = anyRange();
            if (allows(() -> rights.checkRead(range))) {
                allowed++;
                assertThat(all)
                        .as("%s, %s", rights, range)
                        .noneMatch(key -> range.contains(key.toByteArray()) && !mayRead(rights, key));
            }
        }
        assertThat(allowed).isBetween(TRIES / 10, TRIES * 9 / 10);
    }

    @Test
    void aPrefixIsAllowedIfItBeginsWithOneOfTheUsers() {
        for (int i = 0; i < TRIES; i++) {
            Rights rights = anyRights();
            ByteString prefix = key(LONGEST);

            assertThat(allows(() -> rights.checkRead(KeyRange.prefix(prefix.toByteArray()))))
                    .as("%s, %s", rights, prefix)
                    .isEqualTo(mayRead(rights, prefix));
        }
    }

    @Test
    void fullWriteAccessIsNotAdmin() {
        Rights rights = new Rights("shop", List.of(), List.of(ByteString.EMPTY), false);

        assertThatThrownBy(() -> rights.check(Request.newBuilder()
                        .setFlush(Flush.getDefaultInstance())
                        .build()))
                .hasMessageContaining("--admin");
    }

    @Test
    void aPasswordHas130RandomBits() {
        assertThat(User.newPassword().replace("-", ""))
                .matches("[0-9a-z]{26}")
                .isNotEqualTo(User.newPassword().replace("-", ""));
    }

    private static boolean mayRead(Rights rights, ByteString key) {
        return Stream.concat(rights.reads().stream(), rights.writes().stream()).anyMatch(key::startsWith);
    }

    private static boolean allows(ThrowingCallable check) {
        return catchThrowableOfType(RefusedException.class, check) == null;
    }

    private Rights anyRights() {
        return new Rights("user", keys(2, 2), keys(2, 2), false);
    }

    private KeyRange anyRange() {
        List<byte[]> ends = Stream.of(key(LONGEST), key(LONGEST))
                .map(ByteString::toByteArray)
                .sorted(Arrays::compareUnsigned)
                .toList();
        return KeyRange.of(random.nextInt(5) == 0 ? null : ends.get(0), random.nextInt(5) == 0 ? null : ends.get(1));
    }

    private List<ByteString> keys(int most, int longest) {
        return Stream.generate(() -> key(longest))
                .limit(random.nextInt(most + 1))
                .toList();
    }

    private ByteString key(int longest) {
        byte[] key = new byte[random.nextInt(longest + 1)];
        for (int i = 0; i < key.length; i++) {
            key[i] = LETTERS[random.nextInt(LETTERS.length)];
        }
        return ByteString.copyFrom(key);
    }

    private static Stream<ByteString> allKeys(ByteString prefix) {
        return prefix.size() > LONGEST
                ? Stream.of(prefix)
                : Stream.concat(
                        Stream.of(prefix),
                        IntStream.range(0, LETTERS.length)
                                .boxed()
                                .flatMap(i -> allKeys(prefix.concat(ByteString.copyFrom(LETTERS, i, 1)))));
    }
}
