/** The chapters of the demo. Each performs a part of the story and checks its results. */
@NullMarked
package hotline.demo.chapter;

import org.jspecify.annotations.NullMarked;
