package kvstore.etcd.server;

import com.google.gson.JsonObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kvstore.cluster.node.NodeControl;
import kvstore.etcd.v3.AlarmType;
import org.jspecify.annotations.Nullable;

/**
 * etcd's alarms and HTTP probes. The probes need no login, so they name a failed check but give no details.
 *
 * <p>Thread-safe; no method blocks.
 */
final class Health {
    private static final Pattern CHECKS_PATH = Pattern.compile("/(livez|readyz)(?:/(.+))?");

    /** Always passes, because a restart restores neither a quorum nor free space. */
    private static final Map<String, Boolean> LIVENESS = Map.of("serializable_read", true);

    private final NodeControl node;

    Health(NodeControl node) {
        this.node = node;
    }

    List<AlarmType> alarms() {
        List<AlarmType> active = new ArrayList<>();
        if (node.extension().isDiskFull()) {
            active.add(AlarmType.NOSPACE);
        }
        if (node.groups().stream().anyMatch(NodeControl.Group::differs)) {
            active.add(AlarmType.CORRUPT);
        }
        return active;
    }

    /** Returns the response of a probe, or {@code null} if the URI is not one. */
    @Nullable
    FullHttpResponse probe(String uri) {
        String[] parts = uri.split("\\?", 2);
        List<String> options = parts.length == 1 ? List.of() : List.of(parts[1].split("&", -1));
        if (parts[0].equals("/health")) {
            return health(options);
        }
        Matcher path = CHECKS_PATH.matcher(parts[0]);
        if (!path.matches()) {
            return null;
        }
        Map<String, Boolean> passes = new TreeMap<>(path.group(1).equals("livez") ? LIVENESS : readiness());
        if (path.group(2) != null) {
            passes.keySet().retainAll(List.of(path.group(2)));
        }
        return passes.isEmpty() ? null : report(passes, options);
    }

    private FullHttpResponse health(List<String> options) {
        Optional<String> reason = alarms().stream()
                .filter(alarm -> !options.contains("exclude=" + alarm))
                .map(alarm -> "ALARM " + alarm)
                .findFirst();
        if (reason.isEmpty()
                && !options.contains("serializable=true")
                && node.notReady().isPresent()) {
            reason = Optional.of(whyNotReady());
        }
        JsonObject json = new JsonObject();
        json.addProperty("health", String.valueOf(reason.isEmpty()));
        reason.ifPresent(text -> json.addProperty("reason", text));
        return response(reason.isEmpty(), json.toString());
    }

    private String whyNotReady() {
        if (node.extension().isRestoring()) {
            return "RESTORING";
        }
        return node.extension().leader().isEmpty() ? "RAFT NO LEADER" : "NOT CAUGHT UP";
    }

    /** Full disks leave a node ready, because clients must reach it to delete keys. */
    private Map<String, Boolean> readiness() {
        return Map.of(
                "data_corruption",
                !alarms().contains(AlarmType.CORRUPT),
                "serializable_read",
                node.knowsSettings() && node.extension().revision() > 0,
                "linearizable_read",
                node.notReady().isEmpty());
    }

    private static FullHttpResponse report(Map<String, Boolean> passes, List<String> options) {
        passes.keySet().removeIf(check -> options.contains("exclude=" + check));
        boolean isVerbose = options.stream().anyMatch(option -> option.split("=", 2)[0].equals("verbose"));
        String lines = passes.entrySet().stream()
                .filter(check -> isVerbose || !check.getValue())
                .map(check ->
                        check.getValue() ? "[+]" + check.getKey() + " ok\n" : "[-]" + check.getKey() + " failed\n")
                .collect(Collectors.joining());
        boolean allPass = !passes.containsValue(false);
        FullHttpResponse response = response(allPass, allPass ? lines + "ok\n" : lines);
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8");
        return response;
    }

    private static FullHttpResponse response(boolean passes, String body) {
        return HttpCall.response(
                passes ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE, HttpCall.bytes(body));
    }
}
