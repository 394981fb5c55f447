/**
 * Reads files of airspace. Hostile bytes enter; requests for notices leave, for a person to check.
 * Nothing is declared here, no link is followed, no item is dropped without a word, and no volume
 * becomes smaller than its file says.
 *
 * <p>Libraries read the syntax only: Jackson JSON, the JDK XML and ZIP; JTS does the geometry.
 * JavaAPIforKml binds a whole document, and the readers of JTS give geometries without their
 * features. An import needs one item at a time in bounded memory, with its line number, and must go
 * on after a faulty item. For OpenAir, NOTAM text and ED-318 we found maintained libraries only in
 * other languages.
 */
@NullMarked
package hotline.node.service.imports;

import org.jspecify.annotations.NullMarked;
