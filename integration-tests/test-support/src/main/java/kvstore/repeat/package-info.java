/** Makes test failures reproducible by reporting the violated promise, the seed and a rerun command. */
@NullMarked
package kvstore.repeat;

import org.jspecify.annotations.NullMarked;
