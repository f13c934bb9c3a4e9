/**
 * Commands that maintain a store: {@code flush}, {@code compact}, {@code sync}, {@code checkpoint}, {@code verify} and
 * {@code upgrade}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli.maintenance;

import org.jspecify.annotations.NullMarked;
