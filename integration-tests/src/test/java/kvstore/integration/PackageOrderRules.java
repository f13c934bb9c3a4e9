package kvstore.integration;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.ArchTest;
import java.util.stream.Stream;

/** The rules of {@link LayersIT} for the order of sibling packages: each uses only those before it. */
final class PackageOrderRules {
    private PackageOrderRules() {}

    @ArchTest
    static void thePartsOfTheNetworkUseOnlyEarlierOnes(JavaClasses classes) {
        checkOrder(
                classes,
                "kvstore.net.",
                "link",
                "client",
                "memory",
                "listen",
                "http",
                "watches",
                "store",
                "server",
                "resp",
                "redis");
    }

    @ArchTest
    static void thePartsOfANodeUseOnlyEarlierOnes(JavaClasses classes) {
        checkOrder(
                classes,
                "kvstore.cluster.",
                "contacts",
                "health",
                "state",
                "group",
                "ratis",
                "scatter",
                "crossshard",
                "peers",
                "requests",
                "members",
                "hosting",
                "placement",
                "node");
    }

    @ArchTest
    static void thePartsOfTheEtcdApiUseOnlyEarlierOnes(JavaClasses classes) {
        checkOrder(classes, "kvstore.etcd.", "mvcc", "watch", "snapshot", "server", "migration");
    }

    private static void checkOrder(JavaClasses classes, String parent, String... parts) {
        for (int i = 0; i + 1 < parts.length; i++) {
            String[] later =
                    Stream.of(parts).skip(i + 1).map(part -> parent + part).toArray(String[]::new);
            noClasses()
                    .that()
                    .resideInAPackage(parent + parts[i])
                    .should()
                    .dependOnClassesThat(resideInAnyPackage(later))
                    .check(classes);
        }
    }
}
