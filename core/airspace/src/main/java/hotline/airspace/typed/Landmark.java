package hotline.airspace.typed;

import hotline.airspace.Position;

/**
 * A town or an airport of a {@link PlaceDirectory}.
 *
 * @param code an airport's ICAO code, or its IATA code if it has none; empty for a town
 * @param region the abbreviation of the state or canton; may be empty
 * @param country the two-letter code of the country
 */
public record Landmark(String name, String code, String region, String country, Position position) {
  /** Returns a title such as {@code Bern, CH} or {@code Bern Belp Airport (LSZB), CH}. */
  public String title() {
    // Only in the United States is a town customarily named with its state.
    String state = country.equals("US") && !region.isEmpty() ? ", " + region : "";
    return name + (code.isEmpty() ? "" : " (" + code + ")") + state + ", " + country;
  }
}
