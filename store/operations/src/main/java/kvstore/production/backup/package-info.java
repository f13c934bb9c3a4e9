/**
 * Creates, verifies and restores backups of a running cluster.
 *
 * <p><b>Internal</b>, except for the types that {@code docs/program/api.md} lists.
 */
@NullMarked
package kvstore.production.backup;

import org.jspecify.annotations.NullMarked;
