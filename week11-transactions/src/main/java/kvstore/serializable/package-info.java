/** A serializability checker for transaction histories. */
@NullMarked
package kvstore.serializable;

import org.jspecify.annotations.NullMarked;
