package kvstore.course.live;

import java.nio.file.Path;

/**
 * Describes the store being observed.
 *
 * @param engine the engine name
 * @param description the engine's description
 * @param temporary whether the directory is deleted on close
 * @param mayWrite whether workloads and flushes are allowed
 * @param durability the durability mode in effect, as spelled on the command line
 */
record StoreDescription(
        String engine,
        String description,
        Path directory,
        boolean temporary,
        boolean mayWrite,
        String durability,
        boolean compacts) {}
