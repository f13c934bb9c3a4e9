/**
 * The replicas hosted on a node. {@link kvstore.cluster.hosting.HostedGroups} starts and stops them according to the
 * placement; a {@link kvstore.cluster.hosting.HostedGroup} is one replica with its log, store and service.
 *
 * <p><b>Threads.</b> Any thread may query. A group's periodic tasks may overlap each other.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cluster.hosting;

import org.jspecify.annotations.NullMarked;
