/** Tests of the embedded jar, and of read-only access on every engine. */
@NullMarked
package kvstore.embedded;

import org.jspecify.annotations.NullMarked;
