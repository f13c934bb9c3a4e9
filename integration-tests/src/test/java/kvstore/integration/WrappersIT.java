package kvstore.integration;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kvstore.repeat.GateTest;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * A wrapper that inherits a default method hides the wrapped object's own implementation, and the compiler does not
 * notice. A wrapper here is any class that implements one of the project's interfaces, and declares a field of that type or
 * a subtype. It must override each default method, unless this test gives the reason for inheriting it.
 */
@GateTest
class WrappersIT {
    private static final String GENERATED_OR_WEEK = ".*\\.(v1|v3|simple)\\..*";

    private static final String SINGLE_SERVER = "StoreService.as/1 StoreService.isSharded/0 StoreService.snapshotOf/2"
            + " StoreService.getAtomically/3 StoreService.scanSnapshot/1 StoreService.transactionSnapshot/0";

    private static final String COMPOSED_FILE_CALLS =
            "Disk.copy/2 Disk.createPublic/1 Disk.deleteDirectory/1 Disk.lockedBy/1 Disk.pointTo/2";

    /** The methods that any wrapper may inherit, as {@code Interface.name/arity}. */
    private static final Set<String> DERIVED = words(
            // These only combine other methods of the wrapper.
            "Cursor.stream/0 SortedTable.get/1 StoreService.findNowWithoutVersion/1 Reader.getAll/1 Reader.find/1",
            "KeyValueStore.put/3 KeyValueStore.beginTransaction/0 KeyValueStore.transact/1 KeyValueStore.transact/2",
            "KeyValueStore.runInTransaction/1 KeyValueStore.runInTransaction/2",
            // The same with a trace, in which the default notes that no steps are reported.
            "Reader.get/2 Reader.scan/2 Reader.scanReverse/2",
            // A shortcut. Without it, the caller uses ask, which the wrapper checks, counts or confirms.
            "StoreService.findNow/1");

    /** Further methods that a wrapper inherits on purpose, by its name. */
    private static final Map<String, Set<String>> INHERITED = Map.ofEntries(
            // Only the endpoint for shards calls asShard, and a node of a cluster is no such shard.
            entry("AuthorizedService", words("StoreService.asShard/0")),
            entry("Measured", words("StoreService.asShard/0")),
            entry("RetryingService", words("StoreService.asShard/0")),
            // It is the result of "as". RetryingService clears with a write.
            entry("CallerIdentityService", words("StoreService.as/1 StoreService.asShard/0 StoreService.clear/0")),
            // These wrap a single server, which has no users or groups. Each read must pass their own snapshot method.
            entry("QuorumReads", words(SINGLE_SERVER)),
            entry("StandbyService", words(SINGLE_SERVER, "StoreService.clear/0 StoreService.watch/2")),
            // Likewise, and only Redis clients flush, which do not use this view.
            entry("ShardView", words(SINGLE_SERVER, "StoreService.clear/0")),
            // Forwarding would bypass the change log and the fence.
            entry(
                    "LeadingStore",
                    words(
                            "KeyValueStore.beginTransaction/1 KeyValueStore.deleteRange/1",
                            "KeyValueStore.getAll/1 KeyValueStore.write/2")),
            // See its class comment.
            entry("ForwardingDisk", words(COMPOSED_FILE_CALLS)),
            // It changes and locks nothing on the disk below.
            entry(
                    "OverlayDisk",
                    words(
                            COMPOSED_FILE_CALLS,
                            "Disk.checkNotLocked/1 Disk.identityNanos/0 Disk.isRemote/1 Disk.space/1")),
            // A short-lived view for reading. The name and the memory are accounted for by the table itself.
            entry("MaskedTable", words("SortedTable.memoryBytes/0 SortedTable.name/0")));

    private static Set<String> words(String... lines) {
        return Set.of(String.join(" ", lines).split(" ", -1));
    }

    @Test
    void wrappersInheritExactlyTheListedDefaultMethods() {
        List<String> inherited = ReflectionSupport.streamAllClassesInPackage(
                        "kvstore", WrappersIT::isProductionCode, name -> !name.matches(GENERATED_OR_WEEK))
                .flatMap(type -> inheritedBy(type)
                        .map(WrappersIT::nameOf)
                        .filter(method -> !DERIVED.contains(method))
                        .map(method -> type.getSimpleName() + " " + method))
                .toList();

        assertThat(inherited)
                .containsExactlyInAnyOrderElementsOf(INHERITED.entrySet().stream()
                        .flatMap(wrapper -> wrapper.getValue().stream().map(method -> wrapper.getKey() + " " + method))
                        .toList());
    }

    @Test
    void inheritedMethodOfAWrapperIsFound() {
        record NoWrapper(String name) implements Sized {}
        record Wrapper(Sized inner) implements Sized {}
        record WrapperOfAClass(NoWrapper inner) implements Sized {}

        assertThat(inheritedBy(Wrapper.class)).map(WrappersIT::nameOf).containsExactly("Sized.size/0");
        assertThat(inheritedBy(WrapperOfAClass.class)).map(WrappersIT::nameOf).containsExactly("Sized.size/0");
        assertThat(inheritedBy(NoWrapper.class)).isEmpty();
    }

    private interface Sized {
        @SuppressWarnings("UnusedMethod") // found by reflection
        default int size() {
            return 0;
        }
    }

    private static boolean isProductionCode(Class<?> type) {
        return !type.getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath()
                .matches(".*(/test-classes/|-tests\\.jar)");
    }

    private static Stream<Method> inheritedBy(Class<?> type) {
        List<Class<?>> wrapped = Arrays.stream(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .<Class<?>>map(Field::getType)
                .toList();
        return Arrays.stream(type.getMethods())
                .filter(Method::isDefault)
                .filter(method -> method.getDeclaringClass().getName().startsWith("kvstore."))
                .filter(method -> wrapped.stream().anyMatch(method.getDeclaringClass()::isAssignableFrom));
    }

    private static String nameOf(Method method) {
        return method.getDeclaringClass().getSimpleName() + "." + method.getName() + "/" + method.getParameterCount();
    }
}
