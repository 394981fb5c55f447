/**
 * The {@code aircraft.json} that readsb and dump1090 serve: a body enters, reports and counted
 * rejects leave.
 *
 * <p>Total: any bytes give reports and rejects, never an exception. Unused members are skipped,
 * however deep; a used member must have the type and range of its description. No clock, no I/O.
 */
@NullMarked
package hotline.traffic.readsb;

import org.jspecify.annotations.NullMarked;
