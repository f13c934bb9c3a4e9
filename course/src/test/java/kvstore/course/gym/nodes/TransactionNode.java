package kvstore.course.gym.nodes;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

/**
 * Node for both transaction workloads. It keeps the whole database in one key of the {@code lin-kv} service, and commits
 * with compare-and-set. The faulty variant uses a local database, so nodes never see each other's writes.
 */
final class TransactionNode extends ExampleNode {
    private static final String SERVICE = "lin-kv";
    private static final int CONFLICT = 30;

    private final boolean wrong;
    private final JsonObject local = new JsonObject();

    TransactionNode(boolean wrong) {
        this.wrong = wrong;
    }

    @Override
    protected void handle(JsonObject message, JsonObject body) {
        if (wrong) {
            answer(message, execute(body, local));
            return;
        }
        ask(SERVICE, request("read"), read -> {
            JsonObject before = read.has("value") ? read.getAsJsonObject("value") : new JsonObject();
            JsonObject after = before.deepCopy();
            JsonObject response = execute(body, after);
            JsonObject swap = request("cas");
            swap.add("from", before);
            swap.add("to", after);
            swap.addProperty("create_if_not_exists", true);
            ask(SERVICE, swap, result -> answer(message, result.has("code") ? conflict() : response));
        });
    }

    private static JsonObject execute(JsonObject request, JsonObject database) {
        JsonArray operations = request.getAsJsonArray("txn").deepCopy();
        for (JsonElement element : operations) {
            JsonArray operation = element.getAsJsonArray();
            String key = operation.get(1).getAsString();
            switch (operation.get(0).getAsString()) {
                case "r" -> operation.set(2, database.get(key));
                case "w" -> database.add(key, operation.get(2));
                default -> {
                    JsonArray list =
                            database.has(key) ? database.getAsJsonArray(key).deepCopy() : new JsonArray();
                    list.add(operation.get(2));
                    database.add(key, list);
                }
            }
        }
        JsonObject response = new JsonObject();
        response.add("txn", operations);
        return response;
    }

    private static JsonObject request(String type) {
        JsonObject request = body(type);
        request.addProperty("key", "database");
        return request;
    }

    private static JsonObject conflict() {
        JsonObject error = body("error");
        error.addProperty("code", CONFLICT);
        return error;
    }
}
