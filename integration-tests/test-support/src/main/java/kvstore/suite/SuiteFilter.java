package kvstore.suite;

import java.util.Optional;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/** Excludes the tests that do not belong to the {@linkplain Suites#selected() selected suite}, if there is one. */
public final class SuiteFilter implements PostDiscoveryFilter {
    private static final TestTag LONG = TestTag.create("long");
    private static final TestTag GATE = TestTag.create("gate");

    private final Optional<Suites> suites = Suites.selected().map(suite -> Suites.read());

    @Override
    public FilterResult apply(TestDescriptor test) {
        return FilterResult.includedIf(suites.isEmpty()
                || test.isRoot()
                || suites.get()
                        .runs(
                                Suites.selected().orElseThrow(),
                                idOf(test),
                                test.getTags().contains(LONG) && !test.getTags().contains(GATE)));
    }

    /** Names a test after its outermost class, because a nested class may be inherited from another module. */
    private static TestId idOf(TestDescriptor test) {
        TestDescriptor outermost = test;
        while (!outermost.getParent().orElseThrow().isRoot()) {
            outermost = outermost.getParent().orElseThrow();
        }
        TestId id = TestId.of(((ClassSource) outermost.getSource().orElseThrow()).getJavaClass());
        return test.getSource().orElse(null) instanceof MethodSource method ? id.method(method.getMethodName()) : id;
    }
}
