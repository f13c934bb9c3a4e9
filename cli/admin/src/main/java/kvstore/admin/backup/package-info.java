/**
 * {@code kv backup} and {@code kv restore}, for directories and S3-compatible object stores.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.admin.backup;

import org.jspecify.annotations.NullMarked;
