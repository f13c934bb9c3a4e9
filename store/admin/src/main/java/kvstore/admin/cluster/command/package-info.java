/**
 * {@code kv cluster} and its subcommands, which operate a local or remote cluster through the classes in
 * {@link kvstore.cli.cluster}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli.cluster.admin;

import org.jspecify.annotations.NullMarked;
