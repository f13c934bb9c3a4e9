package kvstore.course.gym.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.course.gym.Call;
import kvstore.course.gym.ConsistencyModel;
import kvstore.course.gym.Failure;
import kvstore.course.gym.Message;
import kvstore.course.gym.SeededRandom;
import kvstore.course.gym.SentMessage;
import kvstore.course.gym.TransactionSettings;
import kvstore.course.gym.Workload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Histories are written as transactions separated by semicolons. They are concurrent unless they begin with {@code
 * then}; a leading error code makes one fail.
 */
class TransactionWorkloadTest {
    private static final String REGISTER = "txn-rw-register";
    private static final String LIST = "txn-list-append";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            txn-rw-register | READ_UNCOMMITTED    | unwritten-value     | [r,1,7]
            txn-rw-register | READ_UNCOMMITTED    | G0                  | [r,1,1],[w,1,2],[w,2,1]; [w,1,1],[r,2,1],[w,2,2]
            txn-rw-register | READ_COMMITTED      | G1a                 | 30 [w,1,1]; [r,1,1]
            txn-rw-register | READ_COMMITTED      | G1b                 | [w,1,1],[w,1,2]; [r,1,1]
            txn-rw-register | READ_COMMITTED      | G1c                 | [w,1,1],[r,2,1]; [w,2,1],[r,1,1]
            txn-rw-register | SERIALIZABLE        | internal            | [w,1,1],[r,1,null]
            txn-rw-register | SERIALIZABLE        | non-repeatable-read | [w,1,1]; [r,1,null],[r,1,1]
            txn-rw-register | SERIALIZABLE        | lost-update         | [r,1,null],[w,1,1]; [r,1,null],[w,1,2]
            txn-rw-register | SERIALIZABLE        | G-single            | 13 [w,1,1],[w,2,1]; [r,1,1],[r,2,null]
            txn-rw-register | SERIALIZABLE        | G2                  | [r,1,null],[w,2,1]; [r,2,null],[w,1,1]
            txn-rw-register | STRICT_SERIALIZABLE | G-single-realtime   | [w,1,1]; then [w,1,2]; then [r,1,1]
            txn-list-append | READ_COMMITTED      | G1a                 | 30 [append,1,1]; [r,1,[1]]
            txn-list-append | SERIALIZABLE        | G2                  | [r,1,null],[append,2,1]; [r,2,[]],[append,1,1]
            txn-list-append | STRICT_SERIALIZABLE | G-single-realtime   | [append,1,1]; then [r,1,null]
            """)
    void anomalyFailsFromItsWeakestModelOn(String name, ConsistencyModel weakest, String anomaly, String history) {
        for (ConsistencyModel model : ConsistencyModel.values()) {
            Optional<String> failure = check(name, model, history).map(Failure::what);

            if (model.compareTo(weakest) < 0) {
                assertThat(failure).as("%s", model).isEmpty();
            } else {
                assertThat(failure.orElse("passed")).as("%s", model).contains(". " + anomaly + ": ");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[w,1,1]; [w,1,2]; then [r,1,1]",
                "13 [w,1,1]; then [w,1,2]; then [r,1,1]",
                "13 [r,1,null],[w,1,2]; [r,1,null],[w,1,1]; then [r,1,2]",
                "[r,1,null],[w,1,1],[r,1,1]; then [r,1,1],[r,1,1],[w,1,2]; then [r,1,2]"
            })
    void validRegisterHistoryPasses(String history) {
        assertThat(check(REGISTER, ConsistencyModel.STRICT_SERIALIZABLE, history))
                .isEmpty();
    }

    @Test
    void failureHasTheMessagesOfTheCycle() {
        Optional<Failure> failure =
                check(LIST, ConsistencyModel.STRICT_SERIALIZABLE, "[append,1,1]; [r,2,null]; then [r,1,null]");

        assertThat(failure.orElseThrow().proof()).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "7",
                "[[r,1,null]]",
                "[[r,1],[append,1,1]]",
                "[[r,2,null],[append,1,1]]",
                "[[r,1,5],[append,1,1]]",
                "[[r,1,[x]],[append,1,1]]",
                "[[r,1,null],[append,1,2]]"
            })
    void malformedResponseFails(String response) {
        JsonObject answer = body("txn_ok", response);
        Call call = call(body("txn", "[[r,1,null],[append,1,1]]"), answer, 0);

        assertThat(Workloads.named(LIST, new SeededRandom(1))
                        .ended(call)
                        .orElseThrow()
                        .what())
                .contains("malformed txn_ok");
    }

    @Test
    void eachValueIsWrittenToAKeyOnce() {
        Workload workload = Workloads.named(REGISTER, new SeededRandom(1));
        List<JsonElement> operations = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            workload.request(0).getAsJsonArray("txn").forEach(operations::add);
        }

        assertThat(operations)
                .map(JsonElement::toString)
                .allMatch(operation -> operation.matches("\\[(\"r\",\\d+,null|\"w\",\\d+,\\d+)]"))
                .filteredOn(operation -> operation.contains("w"))
                .doesNotHaveDuplicates();
    }

    private static Optional<Failure> check(String name, ConsistencyModel model, String history) {
        Workload workload = Workloads.named(name, new SeededRandom(1), new TransactionSettings(model, 1, 1, 1));
        long start = 0;
        for (String text : history.split("; ", -1)) {
            String prefix = text.substring(0, text.indexOf('[')).strip();
            String operations = "[" + text.substring(text.indexOf('[')) + "]";
            JsonObject answer = body("txn_ok", operations);
            if (prefix.equals("then")) {
                start += 2;
            } else if (!prefix.isEmpty()) {
                answer = Workload.body("error");
                answer.addProperty("code", Integer.parseInt(prefix));
            }
            assertThat(workload.ended(call(body("txn", operations), answer, start)))
                    .isEmpty();
        }
        return workload.verdict(List.of());
    }

    private static Call call(JsonObject request, JsonObject answer, long start) {
        return new Call(
                new SentMessage(start, new Message("c1", "n1", request)),
                new SentMessage(start + 1, new Message("n1", "c1", answer)));
    }

    private static JsonObject body(String type, String operations) {
        JsonObject body = Workload.body(type);
        body.add("txn", JsonParser.parseString(operations));
        return body;
    }
}
