/**
 * A serializability checker for transaction histories. It uses Adya's dependency graphs, and infers them from
 * list-append histories as Elle does.
 *
 * <p>{@link kvstore.serializable.ListAppendWorkload} records a history, and {@link
 * kvstore.serializable.Serializability} checks it.
 *
 * <p><b>Internal</b>, except for the types that {@code docs/program/api.md} lists.
 */
@NullMarked
package kvstore.serializable;

import org.jspecify.annotations.NullMarked;
