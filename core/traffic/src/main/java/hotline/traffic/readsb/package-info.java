/**
 * Decodes the {@code aircraft.json} that readsb and dump1090 serve into target reports.
 *
 * <p>Any input yields reports and counted rejects, never an exception. Unused members are skipped,
 * and the others must have their documented type and range. The package uses no clock or I/O.
 */
@NullMarked
package hotline.traffic.readsb;

import org.jspecify.annotations.NullMarked;
