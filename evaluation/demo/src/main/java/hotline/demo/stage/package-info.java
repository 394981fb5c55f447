/** The demo's nodes, recorded flights and terminal output. */
@NullMarked
package hotline.demo.stage;

import org.jspecify.annotations.NullMarked;
