/** The commands for the connectors, which send to a party's other systems. */
@NullMarked
package hotline.cli.connector;

import org.jspecify.annotations.NullMarked;
