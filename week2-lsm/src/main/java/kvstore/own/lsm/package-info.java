/**
 * The engine {@code own-lsm}, which you design. Add any classes here.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.own.lsm;

import org.jspecify.annotations.NullMarked;
