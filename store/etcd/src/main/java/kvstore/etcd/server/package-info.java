/**
 * The etcd port of a node: the gRPC services and their JSON gateway. Start with {@link kvstore.etcd.server.EtcdServer}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.etcd.server;

import org.jspecify.annotations.NullMarked;
