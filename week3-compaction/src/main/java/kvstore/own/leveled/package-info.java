/**
 * The engine {@code own-leveled}, which you design. Add any classes here.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.own.leveled;

import org.jspecify.annotations.NullMarked;
