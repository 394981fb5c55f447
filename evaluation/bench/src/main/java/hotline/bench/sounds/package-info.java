/** Measures the sounds on safe traffic against the warning time for near collisions. */
@NullMarked
package hotline.bench.sounds;

import org.jspecify.annotations.NullMarked;
