/**
 * Crash-consistency testing. The laboratory runs an engine on a simulated disk that can lose power, fail or misbehave,
 * recovers the result with the real engine, and checks the store's guarantees. {@link kvstore.lab.CrashScenario}
 * generates the writes, {@link kvstore.lab.CommitHistory} tracks which commits may and must survive, and {@link
 * kvstore.lab.BrokenPromise} reports the violation of a {@link kvstore.lab.Promise}. Engines are discovered through
 * {@link kvstore.StorageEngine}, so new engines are covered automatically.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.lab;

import org.jspecify.annotations.NullMarked;
