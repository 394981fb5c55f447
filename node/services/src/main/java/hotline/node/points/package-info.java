/**
 * The party's private list of named points and stretches of airway. It only helps to read what an
 * officer types or imports. A declared flight holds coordinates, so no other party learns a name,
 * and a change to the list moves no flight.
 */
@NullMarked
package hotline.node.points;

import org.jspecify.annotations.NullMarked;
