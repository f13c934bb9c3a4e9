/**
 * {@code kv certs} and {@code kv users}: TLS certificates, users and their permissions.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.admin.security;

import org.jspecify.annotations.NullMarked;
