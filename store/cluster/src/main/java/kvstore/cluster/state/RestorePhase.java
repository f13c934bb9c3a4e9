package kvstore.cluster.state;

import kvstore.cluster.v1.RestoreState;

/**
 * The replicated life cycle of a group's restore. A group that was not created for a restore starts in {@link
 * #SERVING}, and can begin one only while it is empty.
 *
 * <pre>
 * WAITING ── begin ──▶ RESTORING ── open ──▶ SERVING
 *    ▲                     │
 *    └────── abandon ──────┘
 * </pre>
 */
public enum RestorePhase {
    /** The group is empty and serves no client. It can be sharded. */
    WAITING,

    /** The group has a part of a backup and serves no client. */
    RESTORING,

    SERVING;

    public static RestorePhase of(RestoreState state) {
        if (state.hasPlan()) {
            return state.getFinished() ? SERVING : RESTORING;
        }
        return state.getWaiting() ? WAITING : SERVING;
    }
}
