/**
 * The memtable: the sorted in-memory buffer that holds the newest data of an LSM store. Other packages use {@link
 * kvstore.memtable.Memtable}. It consists of a concurrent skip list ({@code SkipList}, {@code Nodes}, {@code
 * Versions}), the arenas that store it ({@code IntArena} for the list, {@code ByteArena} for the values), and the
 * cursors. Four more classes reduce the cost of cache misses: {@code ExpressLane}, {@code ReadLane},
 * {@code NodeIterator} and {@link kvstore.memtable.MemtableLoader}.
 *
 * <p>Entries are not Java objects. A million entries occupy about a hundred arrays, which adds practically no garbage
 * collection work, and an entry takes about half as much memory as in a map of byte arrays.
 *
 * <p><b>Threads.</b> Any number of threads may read and write a memtable concurrently. Readers take no lock and never
 * block. Writers synchronize by compare-and-set, and block only while another writer opens a new arena chunk. Cursors
 * are not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.memtable;

import org.jspecify.annotations.NullMarked;
