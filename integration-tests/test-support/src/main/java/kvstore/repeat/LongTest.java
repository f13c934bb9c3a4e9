package kvstore.repeat;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Puts a test or test class into the long tier, which {@code mvn verify} leaves out. Long tests run with {@code mvn
 * verify -Plaboratory}, in {@code .ci/full}, or when selected with {@code -Dtest} or {@code -Dit.test}. The CI gate
 * runs those that {@code .ci/suites} lists, and every {@link GateTest}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@Tag("long")
public @interface LongTest {}
