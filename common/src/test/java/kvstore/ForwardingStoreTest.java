package kvstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ForwardingStoreTest {
    /** These are built from the forwarding store's other methods. */
    private static final Set<String> NOT_FORWARDED = Set.of("transact", "runInTransaction");

    @Test
    void everyCallIsForwardedUnlessItIsBuiltFromOthers() throws NoSuchMethodException {
        Method viaBatch = KeyValueStore.class.getMethod("put", byte[].class, byte[].class, Duration.class);
        Method withoutTimeout = KeyValueStore.class.getMethod("beginTransaction");
        List<Method> forwarded = List.of(ForwardingStore.class.getDeclaredMethods());

        for (Method call : KeyValueStore.class.getMethods()) {
            assertThat(forwarded.stream().anyMatch(method -> isSame(method, call)))
                    .as("whether it forwards %s", call)
                    .isEqualTo(!call.equals(viaBatch)
                            && !call.equals(withoutTimeout)
                            && !NOT_FORWARDED.contains(call.getName()));
        }
    }

    private static boolean isSame(Method one, Method other) {
        return one.getName().equals(other.getName())
                && Arrays.equals(one.getParameterTypes(), other.getParameterTypes());
    }
}
