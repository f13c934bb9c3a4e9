package kvstore.cluster.requests;

import java.util.Optional;

/**
 * The group name in a forwarded snapshot request. While the cluster's first group owns only some slots, its ID is
 * followed by the slot count, so that the receiver notices if the group has shrunk further.
 *
 * @param slots the slot count; empty for the whole group
 */
public record ForwardedGroupName(String group, Optional<Integer> slots) {
    private static final char BETWEEN = '/';

    public static ForwardedGroupName parse(String name) {
        int between = name.indexOf(BETWEEN);
        return between < 0
                ? new ForwardedGroupName(name, Optional.empty())
                : new ForwardedGroupName(
                        name.substring(0, between), Optional.of(Integer.parseInt(name.substring(between + 1))));
    }

    @Override
    public String toString() {
        return slots.map(count -> group + BETWEEN + count).orElse(group);
    }
}
