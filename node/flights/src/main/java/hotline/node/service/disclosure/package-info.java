/** Discloses a flight's exact volumes, and verifies those that another party has disclosed. */
@NullMarked
package hotline.node.service.disclosure;

import org.jspecify.annotations.NullMarked;
