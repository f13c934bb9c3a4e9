/** Raft from an empty file. Add any classes to this package. */
@NullMarked
package kvstore.own.raft;

import org.jspecify.annotations.NullMarked;
