/** Tests of the product's transactions, snapshots and views on every engine. */
@NullMarked
package kvstore.transactions;

import org.jspecify.annotations.NullMarked;
