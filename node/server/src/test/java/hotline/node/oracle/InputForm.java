package hotline.node.oracle;

/** The forms in which a user can enter a flight. */
enum InputForm {
  /** The user enters a centre and a radius. */
  CIRCLE,
  /** The user enters a phrase such as {@code 5 NM around …}. */
  CIRCLE_PHRASE,
  /** The user enters the corners of a polygon, which may be concave. */
  POLYGON,
  /** The user enters several circles that follow each other in time. */
  CHAIN,
  /**
   * The user enters a flight path, in volumes that include the safety buffers required by the
   * terms.
   */
  TRACK,
  /** The user enters a flight path, in narrow volumes that have almost no safety buffer. */
  UNBUFFERED_TRACK,
  /** The user enters a flight path that leads outside the area of the volume declared for it. */
  STRAY_TRACK,
  /** The user enters a phrase such as {@code A to B to C}, with one level and a speed. */
  ROUTE_AT_LEVEL,
  /** The user enters a route as a list of points, with a band of levels and an arrival time. */
  ROUTE_IN_BAND,
  GEOJSON_POLYGON,
  /** The user imports a GeoJSON line string with a radius. */
  GEOJSON_CORRIDOR,
  KML_POLYGON,
  OPENAIR_CIRCLE,
  NOTAM_POLYGON;

  /**
   * Returns whether a flight entered in this form has no path, and is declared with exactly the
   * area that the user entered.
   */
  boolean isExactBlock() {
    return this != GEOJSON_CORRIDOR && !hasPath();
  }

  boolean hasPath() {
    return isRoute() || this == TRACK || this == UNBUFFERED_TRACK || this == STRAY_TRACK;
  }

  boolean isRoute() {
    return this == ROUTE_AT_LEVEL || this == ROUTE_IN_BAND;
  }
}
