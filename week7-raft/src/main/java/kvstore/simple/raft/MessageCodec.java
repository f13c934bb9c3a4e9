package kvstore.simple.raft;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.raft.Message;

/** JSON encoding of Raft messages: {@code type} is the record's name, and {@code content} holds its fields. */
public final class MessageCodec {
    private static final Gson GSON = new GsonBuilder()
            .registerTypeAdapter(byte[].class, new Bytes().nullSafe())
            .create();

    private static final Map<String, Class<?>> TYPES = Stream.of(Message.class.getPermittedSubclasses())
            .collect(Collectors.toMap(MessageCodec::type, type -> type));

    private MessageCodec() {}

    /** Encodes byte arrays as Base64 instead of Gson's default array of numbers. */
    private static final class Bytes extends TypeAdapter<byte[]> {
        @Override
        public void write(JsonWriter out, byte[] bytes) throws IOException {
            out.value(Base64.getEncoder().encodeToString(bytes));
        }

        @Override
        public byte[] read(JsonReader in) throws IOException {
            return Base64.getDecoder().decode(in.nextString());
        }
    }

    private static String type(Class<?> type) {
        return type.getSimpleName().toLowerCase(Locale.ROOT);
    }

    /** Returns one line of JSON. */
    public static String encode(Message message) {
        JsonObject body = new JsonObject();
        body.add("type", new JsonPrimitive(type(message.getClass())));
        body.add("content", GSON.toJsonTree(message));
        return body.toString();
    }

    /**
     * Decodes a message encoded by {@link #encode}.
     *
     * @throws JsonParseException if the text is not a Raft message
     */
    public static Message decode(String json) {
        JsonObject body = GSON.fromJson(json, JsonObject.class);
        Class<?> type = TYPES.get(body.get("type").getAsString());
        if (type == null) {
            throw new JsonParseException("Raft nodes send no such message: type=" + body.get("type"));
        }
        return (Message) GSON.fromJson(body.get("content"), type);
    }
}
