/**
 * Authentication and authorization for a cluster. {@link kvstore.production.users.UserGuard} admits callers, and {@link
 * kvstore.production.users.AuthorizedService} checks each request against the caller's {@link
 * kvstore.production.users.Rights}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.production.users;

import org.jspecify.annotations.NullMarked;
