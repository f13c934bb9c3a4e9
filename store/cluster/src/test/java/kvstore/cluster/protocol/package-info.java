/**
 * Checks that each kind of server honours each field of a request, or rejects the request. The only fields that a server
 * may ignore are marked in {@code store.proto}, and do not change the result.
 */
@NullMarked
package kvstore.cluster.protocol;

import org.jspecify.annotations.NullMarked;
