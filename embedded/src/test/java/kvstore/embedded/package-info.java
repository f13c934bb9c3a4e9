/** Tests of the embedded jar, and of the parts of its API that need an engine. */
@NullMarked
package kvstore.embedded;

import org.jspecify.annotations.NullMarked;
