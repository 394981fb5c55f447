/** Reads the routes and volumes that officers enter, and turns them back into forms and views. */
@NullMarked
package hotline.node.service.sortie;

import org.jspecify.annotations.NullMarked;
