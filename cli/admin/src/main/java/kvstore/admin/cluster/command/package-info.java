/**
 * {@code kv cluster} and its subcommands, which operate a local or remote cluster through the classes in
 * {@link kvstore.admin.cluster}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.admin.cluster.command;

import org.jspecify.annotations.NullMarked;
