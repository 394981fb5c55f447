/**
 * One scenario for each historical failure. A scenario acts through a node's API and reads its
 * pages, as an officer does. Its story must claim no more than its sources do, and its result must
 * be measured rather than hard-coded.
 */
@NullMarked
package hotline.casebook.cases;

import org.jspecify.annotations.NullMarked;
