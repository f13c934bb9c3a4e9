package kvstore.net.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.stream.Stream;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Request;
import kvstore.net.v1.Successor;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.Test;

class SuccessorsTest {
    private static final Change PUT =
            Change.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
    private static final Write FIRST = Write.newBuilder()
            .setClient(7)
            .setNumber(1)
            .setUser("shop")
            .addChanges(PUT)
            .build();

    @Test
    void successorHasTheSenderOfTheFirstWriteAndItsOwnNumber() {
        assertThat(accepted(FIRST, PUT))
                .containsExactly(FIRST.toBuilder().setNumber(2).build());
    }

    /** Permissions are checked only for the key of the first write. */
    @Test
    void anotherKeyEndsTheSuccessors() {
        Change other = PUT.toBuilder().setKey(ByteString.copyFromUtf8("other")).build();

        assertThat(accepted(FIRST, PUT, other, PUT)).hasSize(1);
    }

    @Test
    void anotherKindOfChangeEndsTheSuccessors() {
        assertThat(accepted(
                        FIRST,
                        PUT,
                        PUT.toBuilder().setKind(Change.Kind.EXTENSION).build(),
                        PUT))
                .hasSize(1);
    }

    @Test
    void successorsAreLimitedInSize() {
        Change half = PUT.toBuilder()
                .setValue(ByteString.copyFrom(new byte[Successors.MAX_BYTES / 2]))
                .build();

        assertThat(accepted(FIRST, half, half, PUT)).hasSize(1);
    }

    @Test
    void successorsAreLimitedInNumber() {
        assertThat(accepted(FIRST, Stream.generate(() -> PUT).limit(5_000).toArray(Change[]::new)))
                .hasSize(Successors.MAX_COUNT);
    }

    @Test
    void anonymousEmptyAndConditionalWritesHaveNoSuccessors() {
        assertThat(List.of(
                        FIRST.toBuilder().clearClient(),
                        FIRST.toBuilder().clearChanges(),
                        FIRST.toBuilder().addConditions(Condition.getDefaultInstance())))
                .allMatch(first -> accepted(first.build(), PUT).isEmpty());
    }

    private static List<Write> accepted(Write first, Change... changes) {
        Request.Builder request = Request.newBuilder().setWrite(first);
        for (int i = 0; i < changes.length; i++) {
            request.addSuccessors(Successor.newBuilder().setNumber(2L + i).setChange(changes[i]));
        }
        return Successors.of(request.build(), write -> true);
    }
}
