/**
 * Stores the streams of calls, exports them as Ogg Opus or as a proof file, and verifies such files
 * offline.
 */
@NullMarked
package hotline.voice.recording;

import org.jspecify.annotations.NullMarked;
