/**
 * Presents the officer's to-do list, which the module {@code alarms} computes, beside every page
 * and in the handover. A flood of items must never hide an alarm.
 */
@NullMarked
package hotline.console.todo;

import org.jspecify.annotations.NullMarked;
