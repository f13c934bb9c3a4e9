/**
 * The engine {@code own-map}, which you design. Add any classes here.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.own.map;

import org.jspecify.annotations.NullMarked;
