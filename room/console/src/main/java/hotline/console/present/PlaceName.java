package hotline.console.present;

import hotline.api.view.FlightViews;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.text.Sentence;

/**
 * Presents a place as in {@code 314° true 12 NM from Bern}. The description depends only on the
 * position, the terms and the shipped list of towns, so both rooms read the same words.
 */
public final class PlaceName {
  private PlaceName() {}

  /** Renders a place by a named point or a town, or by its coordinates if none is near. */
  public static Html of(PageContext page, FlightViews.Place place) {
    return page.localise(describe(page, place));
  }

  /** Returns the words that {@link #of} renders. */
  public static Sentence describe(PageContext page, FlightViews.Place place) {
    return page.describePosition(place.latNanodegrees(), place.lngNanodegrees());
  }

  /**
   * Renders a place followed by its coordinates. Use this form for a position that a person has
   * reported, which a reader may have to pass on exactly.
   */
  public static Html withCoordinates(PageContext page, FlightViews.Place place) {
    Sentence words = describe(page, place);
    Html coordinates =
        Format.isolateValue(Format.position(place.latNanodegrees(), place.lngNanodegrees()));
    return words.key().startsWith("place.")
        ? Html.concat(page.localise(words), Html.text(" ("), coordinates, Html.text(")"))
        : coordinates;
  }
}
