/**
 * {@code kv shards}: shows and changes the distribution of keys over sharded servers without replication.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.admin.shards;

import org.jspecify.annotations.NullMarked;
