/** JUnit plug-ins for the build: test selection for the CI suites, skip reports, and cleanup of child processes. */
@NullMarked
package kvstore.suite;

import org.jspecify.annotations.NullMarked;
