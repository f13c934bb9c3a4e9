/** Tests that planted bugs can be parsed, match the sources, and load correctly. */
@NullMarked
package kvstore.lab.bugs;

import org.jspecify.annotations.NullMarked;
