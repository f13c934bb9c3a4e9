package kvstore.programs;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class PrivilegesTest {
    @Test
    void refusalSkipsTheTest() {
        assertThatThrownBy(() -> Privileges.check("sh", "-c", "echo 'unshare: Operation not permitted'; false"))
                .isInstanceOf(Privileges.ForbiddenException.class)
                .hasMessage("unshare: Operation not permitted");
    }

    @Test
    void missingToolFailsTheTest() {
        assertThatThrownBy(() -> Privileges.check("sh", "-c", "./missing-tool"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("status 127");
    }
}
