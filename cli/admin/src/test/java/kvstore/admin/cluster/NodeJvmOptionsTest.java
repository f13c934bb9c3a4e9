package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeJvmOptionsTest {
    @Test
    void finalFieldsAreDeclaredOnlyToAJavaThatKnowsTheOption() {
        assertThat(NodeJvmOptions.forRelease(25)).isEmpty();
        assertThat(NodeJvmOptions.forRelease(26)).containsExactly("--enable-final-field-mutation=ALL-UNNAMED");
    }
}
