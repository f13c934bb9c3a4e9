package kvstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ForwardingStoreTest {
    /** These must use the forwarding store's own methods, so that they cannot bypass a subclass's {@code write}. */
    private static final Set<String> NOT_FORWARDED = Set.of("deleteRange", "transact", "beginTransaction", "writeIf");

    @Test
    void everyCallIsForwardedUnlessItWouldBypassWrite() throws NoSuchMethodException {
        Method viaBatch = KeyValueStore.class.getMethod("put", byte[].class, byte[].class, Duration.class);
        List<Method> forwarded = List.of(ForwardingStore.class.getDeclaredMethods());

        for (Method call : KeyValueStore.class.getMethods()) {
            assertThat(forwarded.stream().anyMatch(method -> isSame(method, call)))
                    .as("whether it forwards %s", call)
                    .isEqualTo(!call.equals(viaBatch) && !NOT_FORWARDED.contains(call.getName()));
        }
    }

    private static boolean isSame(Method one, Method other) {
        return one.getName().equals(other.getName())
                && Arrays.equals(one.getParameterTypes(), other.getParameterTypes());
    }
}
