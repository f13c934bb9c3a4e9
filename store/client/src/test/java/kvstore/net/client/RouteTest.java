package kvstore.net.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.Slots;
import kvstore.net.v1.Reply;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Request routing in the client. No connection is opened. */
class RouteTest {
    private static final int STEPS = Sample.of(500, 3_000);

    private final Route route = new Route(List.of(address(1)), new HandshakeState(Login.NONE), Duration.ofSeconds(1));

    @Test
    void keyFollowsTheLatestSlotHintUnlessItFailed() {
        Random random = new Random(Setting.seed());
        @Nullable Address[] named = new Address[Slots.COUNT];
        int newest = 1;
        for (int step = 0; step < STEPS; step++) {
            ByteString key = ByteString.copyFromUtf8("k" + random.nextInt());
            Subchannel subchannel = route.to(key);
            Address expected = named[Slots.of(key)];
            assertThat(subchannel.address())
                    .as("where %s goes in step %s", key.toStringUtf8(), step)
                    .isEqualTo(expected == null ? route.current().address() : expected);

            switch (random.nextInt(20)) {
                case 0 -> {
                    route.failed(subchannel);
                    Arrays.setAll(named, slot -> subchannel.address().equals(named[slot]) ? null : named[slot]);
                    newest++; // use a new server in later hints, because a failed one is avoided for a while
                }
                case 1 -> {
                    if (route.refused(subchannel, key)) {
                        named[Slots.of(key)] = null;
                    }
                }
                case 2 -> {
                    route.follow(hint(++newest, 0, 0));
                    Arrays.fill(named, null);
                }
                default -> {
                    int first = random.nextInt(Slots.COUNT);
                    int count = 1 + random.nextInt(Slots.COUNT - 1);
                    newest += random.nextInt(2);
                    route.follow(hint(newest, first, count));
                    Arrays.fill(named, first, Math.min(first + count, Slots.COUNT), address(newest));
                }
            }
        }
    }

    @Test
    void aServerThatCannotDoOneKeyIsAskedForTheOthersWithoutAPause() {
        route.follow(hint(2, 0, Slots.COUNT / 2));
        ByteString key = ByteString.copyFromUtf8("b");
        ByteString other = ByteString.copyFromUtf8("c");
        Subchannel subchannel = route.to(key);

        assertThat(route.refused(subchannel, key)).isTrue();

        assertThat(route.to(key)).isSameAs(route.current());
        assertThat(route.to(other)).isSameAs(subchannel);
        assertThat(subchannel.pauseNanos()).isZero();
    }

    @Test
    void aServerThatNamesNoSlotsHasFailedWhenItRefuses() {
        route.follow(hint(2, 0, 0));

        assertThat(route.refused(route.current(), ByteString.copyFromUtf8("k"))).isFalse();
    }

    /**
     * A server known only from a leader hint may be the last one left, even though no handshake advertised its address.
     */
    @Test
    void aServerThatWasNamedIsTriedAgainAfterItHasFailed() {
        route.follow(hint(2, 0, 0));
        route.failed(route.current());
        assertThat(route.current().address()).isEqualTo(address(1));

        assertThat(Stream.generate(() -> {
                            route.failed(route.current());
                            return route.current().address();
                        })
                        .limit(10))
                .contains(address(2));
    }

    private static Reply hint(int server, int firstSlot, int slots) {
        return Reply.newBuilder()
                .setSoonerAt(address(server).toString())
                .setFirstSlot(firstSlot)
                .setSlots(slots)
                .build();
    }

    private static Address address(int server) {
        return new Address("127.0.0.1", server);
    }
}
