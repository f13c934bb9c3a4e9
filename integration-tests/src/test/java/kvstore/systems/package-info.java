/** Tests for Windows and macOS, as far as Linux can emulate them. See {@code docs/use/systems.md}. */
@NullMarked
package kvstore.systems;

import org.jspecify.annotations.NullMarked;
