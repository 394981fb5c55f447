/**
 * An in-memory disk that distinguishes synced from unsynced changes. Programs use it as a JDK file
 * system, while the simulation cuts its power, fills it up and makes its syncs fail. Unsynced data
 * must never be guaranteed to survive a power cut.
 */
@NullMarked
package hotline.simulator.disk;

import org.jspecify.annotations.NullMarked;
