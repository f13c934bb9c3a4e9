/**
 * A serializability checker for transaction histories. It uses Adya's dependency graphs, and infers them from
 * list-append histories as Elle does.
 *
 * <p>{@link kvstore.serializable.ListAppendWorkload} records a history, and {@link
 * kvstore.serializable.Serializability} checks it.
 */
@NullMarked
package kvstore.serializable;

import org.jspecify.annotations.NullMarked;
