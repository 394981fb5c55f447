package hotline.api.request;

import hotline.api.query.PointApi;
import hotline.api.request.InForm.Quantity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requests that change the party's private list of points and stretches of airway. They send
 * nothing to other parties, and move no declared flight. An entry replaces all others of its name.
 */
public sealed interface PointRequest extends Request {
  /**
   * Adds or corrects a point.
   *
   * @param airfield whether it is an airfield; if null, it is one if an elevation is given or if it
   *     was one before
   * @param elevation its elevation with a unit; if this and {@code airfield} are both null, a point
   *     that has hardly moved keeps its elevation
   */
  @Operation(
      path = "/points",
      summary = "Add or correct one of this party's points",
      right = Right.SPEAK)
  record Save(
      @InForm(as = Quantity.WORDS) String name,
      @InForm(as = Quantity.PLACE) String position,
      @Nullable Boolean airfield,
      @Nullable String elevation)
      implements PointRequest {
    public Save(String name, String position) {
      this(name, position, null, null);
    }
  }

  /**
   * Says whether points are airfields. Exactly one of {@code name} and {@code list} is given.
   *
   * @param list the list of an {@link PointApi.AirfieldQuestion}
   */
  @Operation(
      path = "/points/mark",
      summary = "Say whether a point, or the points of a loaded list, are airfields",
      right = Right.SPEAK)
  record Mark(@Nullable String name, @Nullable String list, boolean airfield)
      implements PointRequest {}

  /**
   * Adds or corrects a stretch of airway.
   *
   * @param name the first point, the airway and the last point, as in {@code WIL G5 FRI}
   * @param via the bends, joined by {@code to}, or {@value PointApi#STRAIGHT}
   */
  @Operation(
      path = "/points/stretches",
      summary = "Add or correct a stretch of airway",
      right = Right.SPEAK)
  record SaveStretch(
      @InForm(as = Quantity.WORDS) String name, @InForm(as = Quantity.WORDS) String via)
      implements PointRequest {}

  /** Removes all entries of a name. */
  @Operation(
      path = "/points/remove",
      summary = "Remove a point or a stretch of airway",
      right = Right.SPEAK)
  record Remove(String name) implements PointRequest {}

  /** Adds the entries of a table, or of a GPX or KML file. The reply names those left out. */
  @Operation(
      path = "/points/load",
      summary = "Load points from a CSV, SeeYou, GPX or KML file",
      right = Right.SPEAK,
      bytesMax = PointApi.FILE_BYTES_MAX)
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  record Load(
      byte[] bytes,
      @InQuery("Whether to remove the entries that earlier files brought, and this one lacks")
          @Nullable Boolean replace,
      @InQuery("The encoding of a file that is not in Unicode, such as windows-1252")
          @Nullable String encoding,
      @InQuery("Whether the points are airfields, where the file does not say so itself")
          @Nullable AirfieldAnswer airfields)
      implements PointRequest {
    public Load(byte[] bytes, @Nullable Boolean replace, @Nullable String encoding) {
      this(bytes, replace, encoding, null);
    }
  }

  /** Whether a list holds airfields. It is no boolean, because a form cannot omit a boolean. */
  enum AirfieldAnswer {
    YES,
    NO
  }

  /**
   * Moves answers of an import's review into the list.
   *
   * @param file the id of the imported file
   * @param settings the names of the answers, such as {@code point-WIL}; null for all points and
   *     stretches
   */
  @Operation(
      path = "/import/remember",
      summary = "Add the points and stretches that were given in a review to this party's list",
      right = Right.SPEAK)
  record Remember(String file, @Nullable List<String> settings) implements PointRequest {}
}
