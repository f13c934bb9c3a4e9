package kvstore.cluster.protocol;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs a test of writes or watches on each kind of server but the standby, which rejects them all. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest
@EnumSource(value = ServerKind.class, mode = EnumSource.Mode.EXCLUDE, names = "STANDBY")
@interface OnWritableServers {
    /** The fields and enum values that the test checks, such as {@code Get.key}. */
    String[] value();
}
