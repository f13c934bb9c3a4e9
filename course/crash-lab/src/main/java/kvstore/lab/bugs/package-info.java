/**
 * Mutation testing: bugs injected into the real code to show that the tests detect them. A {@link kvstore.lab.bugs.Bug}
 * is a small source patch, stored as a resource. {@link kvstore.lab.bugs.BugInjector} compiles the patched source in
 * memory and loads the engine with it, alongside the original. A bug in a module other than an engine is detected by
 * one of the module's tests.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.lab.bugs;

import org.jspecify.annotations.NullMarked;
