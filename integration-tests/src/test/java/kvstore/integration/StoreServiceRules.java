package kvstore.integration;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kvstore.net.StoreService;

/**
 * The rules of {@link LayersIT} for wrappers of {@link StoreService}. The compiler cannot report a default method that
 * a wrapper fails to forward, and with a forwarding base class, new methods would bypass authorization.
 */
final class StoreServiceRules {
    /** Optional shortcuts. Without them, the caller uses {@code ask}, where the wrapper does its work. */
    private static final Set<String> SHORTCUTS = Set.of("findNow", "findNowWithoutVersion");

    /** The other default methods that a wrapper inherits on purpose. */
    private static final Map<String, List<String>> INHERITED = Map.of(
            // This is already the view for one caller. Like the next three, it wraps only cluster nodes, which serve
            // all keys. It receives a flush as a write.
            "CallerIdentityService",
            List.of("as", "asShard", "clear"),
            "AuthorizedService",
            List.of("asShard"),
            "Measured",
            List.of("asShard"),
            "RetryingService",
            List.of("asShard"),
            // The wrapped local store has no shards or per-caller views. All snapshots must pass the check in
            // snapshot().
            "QuorumReads",
            List.of("as", "getAtomically", "transactionSnapshot", "scanSnapshot", "isSharded", "snapshotOf"),
            // Likewise, and only Redis clients flush, which do not use this view.
            "ShardView",
            List.of("as", "clear", "getAtomically", "transactionSnapshot", "scanSnapshot", "isSharded", "snapshotOf"),
            // Likewise, and only the primary serves watches and writes.
            "StandbyService",
            List.of(
                    "as",
                    "clear",
                    "getAtomically",
                    "transactionSnapshot",
                    "scanSnapshot",
                    "isSharded",
                    "snapshotOf",
                    "watch"));

    @ArchTest
    static final ArchRule snapshotGetsFormsNoCycle = noClasses()
            .that()
            .haveSimpleName("SnapshotGets")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(StoreService.class);

    private StoreServiceRules() {}

    @ArchTest
    static void wrappersOverrideEveryMethodOrAreExempt(JavaClasses classes) {
        List<JavaClass> wrappers =
                classes.stream().filter(StoreServiceRules::isWrapper).toList();

        assertThat(wrappers).map(JavaClass::getSimpleName).containsAll(INHERITED.keySet());
        assertThat(wrappers)
                .allSatisfy(wrapper -> assertThat(inheritedBy(wrapper.reflect()))
                        .as("the methods that %s does not override", wrapper.getSimpleName())
                        .containsExactlyInAnyOrderElementsOf(
                                INHERITED.getOrDefault(wrapper.getSimpleName(), List.of())));
    }

    private static boolean isWrapper(JavaClass type) {
        return type.isAssignableTo(StoreService.class)
                && type.getAllFields().stream()
                        .anyMatch(field -> field.getRawType().isAssignableTo(StoreService.class));
    }

    private static List<String> inheritedBy(Class<?> wrapper) {
        return Stream.of(wrapper.getMethods())
                .filter(method -> method.getDeclaringClass() == StoreService.class)
                .map(Method::getName)
                .filter(name -> !SHORTCUTS.contains(name))
                .toList();
    }
}
