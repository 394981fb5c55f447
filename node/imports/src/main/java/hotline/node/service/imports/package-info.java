/**
 * Parses untrusted airspace files into notice requests for a user to review. It follows no links,
 * and by itself declares only the further periods of an area that a user has declared ({@code
 * AreaRenewals}). It never drops an item silently, and never makes a volume smaller than the file
 * specifies.
 *
 * <p>Libraries are used only for syntax (Jackson for JSON, the JDK for XML and ZIP) and for
 * geometry (JTS). JavaAPIforKml binds a whole document, and the readers of JTS return geometries
 * without their features, whereas an import must read one item at a time in bounded memory, know
 * its line number, and continue after a faulty item. For OpenAir, NOTAM text and ED-318, maintained
 * libraries were found only in other languages.
 *
 * <p>An item is not preselected if its text or properties may contradict its volume. The text
 * includes the comments within an OpenAir airspace, and that of a KML folder if the ceiling comes
 * from the altitudes. A number without a unit is tried in each usual unit, and is accepted if one
 * reading equals the floor, ceiling or radius. Local times and sunset are accepted only if the item
 * lasts at least a day, and dates in metadata such as {@code created} are ignored.
 *
 * <p>A flight plan or a GPX path is written in the notation of a sortie ({@code
 * RouteFileConverter}), and is then compared, declared and stored like a row of a spreadsheet.
 *
 * <p>In a NOTAM, the centre {@code 0000N00000E} counts as no position.
 */
@NullMarked
package hotline.node.service.imports;

import org.jspecify.annotations.NullMarked;
