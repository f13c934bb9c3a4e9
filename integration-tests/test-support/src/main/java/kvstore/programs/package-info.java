/** Support for tests that use external programs, such as clients in other languages. */
@NullMarked
package kvstore.programs;

import org.jspecify.annotations.NullMarked;
