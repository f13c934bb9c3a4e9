package kvstore.cluster.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import kvstore.net.v1.Request;
import kvstore.net.v1.Successor;
import kvstore.net.v1.WatchRequest;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.Test;

/** Fails if {@code store.proto} gains a request field that no test of this package checks. */
class ProtocolCoverageTest {

    @Test
    void everyFieldOfARequestIsChecked() {
        Set<String> checked = new TreeSet<>(checkedWithoutStandby());
        tests().flatMap(test -> Stream.of(test.getAnnotationsByType(OnAllServers.class)))
                .forEach(test -> checked.addAll(List.of(test.value())));

        Set<String> fields = fieldsOf(Request.getDescriptor().getFile().getServices().stream()
                .flatMap(service -> service.getMethods().stream())
                .map(method -> method.getInputType()));

        assertThat(checked)
                .as(
                        "make each kind of server honour or reject a new field, and test that in ReadFieldsIT or WriteFieldsIT")
                .containsExactlyInAnyOrderElementsOf(fields);
    }

    @Test
    void onlyWritesAndWatchesAreNotCheckedOnTheStandby() {
        assertThat(checkedWithoutStandby())
                .isSubsetOf(fieldsOf(
                        Stream.of(Write.getDescriptor(), Successor.getDescriptor(), WatchRequest.getDescriptor())));
    }

    private static List<String> checkedWithoutStandby() {
        return tests().flatMap(test -> Stream.of(test.getAnnotationsByType(OnWritableServers.class)))
                .flatMap(test -> Stream.of(test.value()))
                .toList();
    }

    private static Stream<Method> tests() {
        return Stream.of(ReadFieldsIT.class, WriteFieldsIT.class).flatMap(type -> Stream.of(type.getDeclaredMethods()));
    }

    /** Returns the fields and enum values of the messages, and of all messages that they contain. */
    private static Set<String> fieldsOf(Stream<Descriptor> messages) {
        Set<String> names = new TreeSet<>();
        messages.flatMap(message -> message.getFields().stream()).forEach(field -> {
            String message = field.getContainingType().getName();
            names.add(message + "." + field.getName());
            if (field.getType() == FieldDescriptor.Type.MESSAGE) {
                names.addAll(fieldsOf(Stream.of(field.getMessageType())));
            } else if (field.getType() == FieldDescriptor.Type.ENUM) {
                field.getEnumType().getValues().forEach(value -> names.add(message + "." + value.getName()));
            }
        });
        return names;
    }
}
