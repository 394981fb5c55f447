/**
 * The side view of a conflict or an alert, which draws levels against time. It shows of another
 * party only what that party has disclosed to this node.
 */
@NullMarked
package hotline.console.sideview;

import org.jspecify.annotations.NullMarked;
