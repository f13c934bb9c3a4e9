package kvstore.etcd.server;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonStreamParser;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.Status;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;

/** Parses the JSON form of requests. */
final class JsonRequests {
    private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();

    /** Bounds the memory of the parsed text, in which a value takes fifty times the space of its shortest form. */
    private static final int MAX_JSON_VALUES = 100_000;

    private static final int CJSON_DIGITS = 14;

    private JsonRequests() {}

    /** Parses a sequence of JSON objects. A blank text is one empty request. */
    static List<Message> parse(String text, Message prototype) {
        if (text.chars().filter(c -> c == ',' || c == '{' || c == '[').count() > MAX_JSON_VALUES) {
            throw EtcdError.TOO_LARGE.exception();
        }
        List<Message> requests = new ArrayList<>();
        try {
            new JsonStreamParser(text.isBlank() ? "{}" : text)
                    .forEachRemaining(json -> requests.add(parse(json, prototype)));
        } catch (JsonParseException e) {
            throw malformed();
        }
        return requests;
    }

    private static Message parse(JsonElement json, Message prototype) {
        Message.Builder request = prototype.newBuilderForType();
        try {
            PARSER.merge(json.toString(), request);
        } catch (InvalidProtocolBufferException e) {
            forEachField(json, request.getDescriptorForType(), JsonRequests::checkType);
            throw malformed();
        }
        forEachField(json, request.getDescriptorForType(), JsonRequests::checkDigits);
        return request.build();
    }

    private static EtcdException malformed() {
        return invalid("the body must be a JSON object with Base64 keys and values, such as {\"key\":\"Zm9v\"}");
    }

    private static EtcdException invalid(String message) {
        return new EtcdException(Status.Code.INVALID_ARGUMENT, message);
    }

    /** Descends into nested messages, and visits all other fields. */
    private static void forEachField(
            JsonElement json, Descriptor type, BiConsumer<FieldDescriptor, JsonElement> visitor) {
        if (json instanceof JsonArray messages) {
            messages.forEach(message -> forEachField(message, type, visitor));
        } else if (json instanceof JsonObject message) {
            for (FieldDescriptor field : type.getFields()) {
                JsonElement value = message.get(message.has(field.getName()) ? field.getName() : field.getJsonName());
                if (value == null) {
                    continue;
                }
                if (field.getType() == FieldDescriptor.Type.MESSAGE
                        && (field.isRepeated() ? value.isJsonArray() : value.isJsonObject())) {
                    forEachField(value, field.getMessageType(), visitor);
                } else {
                    visitor.accept(field, value);
                }
            }
        }
    }

    /** Parses a field alone, because the parser's own errors name the value but not the field. */
    private static void checkType(FieldDescriptor field, JsonElement value) {
        JsonObject alone = new JsonObject();
        alone.add(field.getName(), value);
        try {
            PARSER.merge(alone.toString(), DynamicMessage.newBuilder(field.getContainingType()));
        } catch (InvalidProtocolBufferException e) {
            throw invalid("the field " + field.getName() + " must be "
                    + (field.isRepeated() ? "an array, each element " : "") + describe(field));
        }
    }

    private static String describe(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case BYTE_STRING -> "Base64, such as \"Zm9v\"";
            case STRING -> "a string";
            case BOOLEAN -> "true or false";
            case ENUM -> "one of " + field.getEnumType().getValues();
            case MESSAGE -> "an object";
            default -> "an integer";
        };
    }

    /** Lua's cjson prints 14 digits, and a restored cluster's revisions have 16. A watch would silently skip events. */
    private static void checkDigits(FieldDescriptor field, JsonElement value) {
        if (value instanceof JsonPrimitive number && isRevision(field) && isRounded(number)) {
            throw invalid("the revision has been rounded; send all its digits, as a string: " + field.getName() + "="
                    + number);
        }
    }

    private static boolean isRevision(FieldDescriptor field) {
        return field.getName().endsWith("revision") || field.getName().equals("rev");
    }

    /** Returns whether a number is too long for cjson, and has an exponent in place of its last digits. */
    private static boolean isRounded(JsonPrimitive json) {
        BigDecimal number = json.getAsBigDecimal();
        return number.scale() < 0
                && number.precision() <= CJSON_DIGITS
                && number.precision() - number.scale() > CJSON_DIGITS;
    }
}
