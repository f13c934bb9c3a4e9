/**
 * A primary that ships its log to one standby, with manual failover. Start with {@code ReplicaLog}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.simple.replication;

import org.jspecify.annotations.NullMarked;
