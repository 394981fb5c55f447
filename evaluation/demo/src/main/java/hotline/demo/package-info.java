/**
 * The demo, which starts real nodes in child processes and takes them through a scripted day with
 * recorded traffic. Its officers act only through the public API, as people and programs do.
 */
@NullMarked
package hotline.demo;

import org.jspecify.annotations.NullMarked;
