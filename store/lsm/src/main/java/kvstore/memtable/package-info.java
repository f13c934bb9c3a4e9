/**
 * The memtable: the sorted in-memory buffer that holds the newest data of an LSM store. Other packages use {@link
 * kvstore.memtable.Memtable}. It consists of the keys with their versions ({@code Entries}, {@code Versions}), the arenas
 * that store them ({@code IntArena}, and {@code ByteArena} for the values), a B+ tree over them ({@code KeyTree}, {@code
 * Page}), and a cursor.
 *
 * <p>Entries are not Java objects. Only the tree's pages are, one for about 45 keys. So the garbage collector has little
 * work, and an entry takes much less memory than in a map of byte arrays.
 *
 * <p><b>Threads.</b> One thread at a time writes. Any number of threads read concurrently, take no lock, and never wait
 * for the writer. Cursors are not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.memtable;

import org.jspecify.annotations.NullMarked;
