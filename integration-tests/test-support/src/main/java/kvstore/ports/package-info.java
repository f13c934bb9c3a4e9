/** Ports and proxies for servers that tests and benchmarks start. */
@NullMarked
package kvstore.ports;

import org.jspecify.annotations.NullMarked;
