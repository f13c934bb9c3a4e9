package kvstore.production.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kvstore.Snapshot;
import kvstore.net.Caller;
import kvstore.net.Claim;
import kvstore.net.Guard;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserGuardTest {
    private final UserGuard guard = new UserGuard();
    private final List<String> closed = new ArrayList<>();

    @Test
    void snapshotsOfARemovedUserAreClosed() throws IOException {
        guard.use(Map::of, () -> true);
        takeSnapshot(Claim.ADMIN);
        takeSnapshot(new Claim.Certificate("removed"));

        guard.closeForbiddenSnapshots();

        assertThat(closed).containsExactly("removed");
    }

    @Test
    void snapshotsOfAUserWhoMayReadNothingAreClosed() throws IOException {
        Rights reader = new Rights("reader", List.of(ByteString.EMPTY), List.of(), false);
        Rights blind = new Rights("blind", List.of(), List.of(), false);
        guard.use(
                () -> Map.of(
                        User.SETTING + "reader", new User(reader, List.of()).toSetting(),
                        User.SETTING + "blind", new User(blind, List.of()).toSetting()),
                () -> true);
        takeSnapshot(new Claim.Certificate("reader"));
        takeSnapshot(new Claim.Certificate("blind"));

        guard.closeForbiddenSnapshots();

        assertThat(closed).containsExactly("blind");
    }

    @ParameterizedTest
    @CsvSource({"true, DENIED", "false, UNAVAILABLE"})
    void unknownLoginIsDeniedOnlyByANodeWithRecentSettings(boolean isRecent, Reason expected) {
        guard.use(Map::of, () -> true, () -> isRecent);

        for (Claim claim :
                List.of(new Claim.Certificate("shop"), Claim.withPassword(Claim.ANONYMOUS, "shop", "secret"))) {
            assertThatThrownBy(() -> guard.admit(new Caller("127.0.0.1", false, claim), Guard.LOGIN))
                    .isInstanceOfSatisfying(
                            RefusedException.class,
                            refused -> assertThat(refused.reason()).isEqualTo(expected));
        }
    }

    @ParameterizedTest
    @CsvSource({"system:node, kv users add system:node", "*.example.com, another common name"})
    void unknownCertificateGetsAdviceThatWorks(String name, String advice) {
        guard.use(Map::of, () -> true);

        assertThatThrownBy(() -> guard.rightsOf(new Caller("127.0.0.1", false, new Claim.Certificate(name))))
                .hasMessageContaining(advice);
    }

    private void takeSnapshot(Claim claim) {
        Snapshot snapshot = (Snapshot) Proxy.newProxyInstance(
                Snapshot.class.getClassLoader(),
                new Class<?>[] {Snapshot.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "close" -> closed.add(claim.name());
                    case "hashCode" -> claim.hashCode();
                    default -> throw new UnsupportedOperationException(method.getName());
                });
        guard.snapshots().put(snapshot, new Caller("127.0.0.1", false, claim));
    }
}
