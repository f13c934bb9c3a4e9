/**
 * Commands that read and write keys: {@code put}, {@code get}, {@code delete}, {@code scan}, {@code count},
 * {@code watch}, {@code import} and {@code export}.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli.data;

import org.jspecify.annotations.NullMarked;
