/**
 * The etcd port of a node: the gRPC services and their JSON gateway. Start with {@link kvstore.etcd.server.EtcdServer}.
 */
@NullMarked
package kvstore.etcd.server;

import org.jspecify.annotations.NullMarked;
