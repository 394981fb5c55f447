/** The interfaces that each kind of connector implements, and the services that it may use. */
@NullMarked
package hotline.connectors.spi;

import org.jspecify.annotations.NullMarked;
