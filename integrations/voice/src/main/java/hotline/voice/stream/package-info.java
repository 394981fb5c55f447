/**
 * The signed, append-only audio stream that each party writes during a call (spec/calls.md). These
 * classes use no clock, files or threads, and are not thread-safe unless they are immutable.
 */
@NullMarked
package hotline.voice.stream;

import org.jspecify.annotations.NullMarked;
