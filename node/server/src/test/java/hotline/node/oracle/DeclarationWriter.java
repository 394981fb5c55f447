package hotline.node.oracle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.TermsDefaults;
import hotline.node.oracle.Flight.HeightReference;
import hotline.node.own.VolumeRequests;
import hotline.terrain.Terrain;
import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import net.sf.geographiclib.GeodesicData;
import org.jspecify.annotations.Nullable;

/**
 * Builds the API request that declares a generated flight, in the form in which a user would enter
 * it: as text, as a track or as an imported file.
 */
record DeclarationWriter(Site site, Flight flight) {
  private static final String CATEGORY = "transit";
  private static final DateTimeFormatter NOTAM_TIME_FORMAT =
      DateTimeFormatter.ofPattern("yyMMddHHmm", Locale.ROOT).withZone(ZoneOffset.UTC);

  /**
   * The half-width, in metres, of a volume that encloses a flight path with almost no safety
   * buffer.
   */
  private static final double NARROW_HALF_WIDTH_M = 50;

  static boolean canExpressHeightReference(InputForm form, HeightReference reference) {
    return switch (reference) {
      case PRESSURE -> true;
      case ELLIPSOID -> form != InputForm.OPENAIR_CIRCLE && form != InputForm.NOTAM_POLYGON;
      case SEA_LEVEL -> form.isRoute() || !form.hasPath();
    };
  }

  /**
   * Returns the request that declares the flight. If the flight is entered as a file, the file is
   * first imported through the given node's API.
   */
  NoticeRequest.Declare buildRequest(LineApi nodeApi) {
    FlightSegment first = flight.pieces().getFirst();
    return switch (flight.form()) {
      case CIRCLE, CHAIN ->
          buildDeclareRequest(flight.pieces().stream().map(this::circleVolume).toList());
      case CIRCLE_PHRASE -> {
        String phrase =
            formatRadiusNm(first) + " NM around " + formatPosition(first.corners().getFirst());
        yield buildDeclareRequest(List.of(blockVolume(first, List.of(phrase), null)));
      }
      case POLYGON ->
          buildDeclareRequest(List.of(blockVolume(first, formatPositions(first.corners()), null)));
      case TRACK -> buildDeclareRequest(trackVolumes());
      case UNBUFFERED_TRACK, STRAY_TRACK ->
          buildDeclareRequest(flight.pieces().stream().map(this::narrowVolume).toList());
      case ROUTE_AT_LEVEL, ROUTE_IN_BAND ->
          NoticeRequest.Declare.builder(CATEGORY)
              .label(flight.label())
              .route(routeRequest(first))
              .build();
      case GEOJSON_POLYGON, GEOJSON_CORRIDOR -> declareFromFile(nodeApi, formatGeoJson(first));
      case KML_POLYGON -> declareFromFile(nodeApi, formatKml(first));
      case OPENAIR_CIRCLE -> declareFromFile(nodeApi, formatOpenAir(first));
      case NOTAM_POLYGON -> declareFromFile(nodeApi, formatNotam(first));
    };
  }

  private NoticeRequest.Declare buildDeclareRequest(List<NoticeRequest.Volume> volumes) {
    return NoticeRequest.Declare.builder(CATEGORY).label(flight.label()).volumes(volumes).build();
  }

  private NoticeRequest.Route routeRequest(FlightSegment first) {
    List<String> points = new ArrayList<>(formatPositions(first.corners()));
    flight
        .pieces()
        .forEach(leg -> points.add(formatPosition(leg.corners().getFirst().plus(leg.travel()))));
    String floor = formatHeight(first.floorFt());
    String start = formatTime(flight.startS());
    if (flight.form() == InputForm.ROUTE_IN_BAND) {
      String ceiling = formatHeight(first.ceilingFt());
      return new NoticeRequest.Route(
          points, null, floor, ceiling, start, formatTime(flight.endS()), null);
    }
    double metresPerSecond = first.travel().lengthM() / (double) (first.endS() - first.startS());
    String speed = Math.round(metresPerSecond * 3_600 / 1_852) + " kt";
    return new NoticeRequest.Route(
        List.of(String.join(" to ", points)), floor, null, null, start, null, speed);
  }

  private NoticeRequest.Volume circleVolume(FlightSegment segment) {
    return blockVolume(
        segment, formatPositions(segment.corners()), formatRadiusNm(segment) + " NM");
  }

  private NoticeRequest.Volume blockVolume(
      FlightSegment segment, List<String> outline, @Nullable String radius) {
    return new NoticeRequest.Volume(
        outline,
        radius,
        formatHeight(segment.floorFt()),
        formatHeight(segment.ceilingFt()),
        formatTime(segment.startS()),
        formatTime(segment.endS()),
        null);
  }

  /**
   * Returns a narrow volume for one leg of a flight path. The volume barely contains the leg or,
   * for {@link InputForm#STRAY_TRACK}, contains only its first point.
   */
  private NoticeRequest.Volume narrowVolume(FlightSegment leg) {
    Point from = leg.corners().getFirst();
    Point to = from.plus(leg.travel());
    Point ahead = Point.fromPolar(leg.travel().bearingRad(), NARROW_HALF_WIDTH_M);
    Point aside = Point.fromPolar(leg.travel().bearingRad() + Math.PI / 2, NARROW_HALF_WIDTH_M);
    Point back = from.minus(ahead);
    Point front = (flight.form() == InputForm.STRAY_TRACK ? from : to).plus(ahead);
    return new NoticeRequest.Volume(
        formatPositions(
            List.of(back.plus(aside), back.minus(aside), front.minus(aside), front.plus(aside))),
        null,
        formatHeight(leg.lowestFt()),
        formatHeight(leg.highestFt() + 5),
        formatTime(leg.startS()),
        formatTime(leg.endS()),
        List.of(
            formatTime(leg.startS())
                + " "
                + formatPosition(from)
                + " "
                + formatHeight(leg.floorFt()),
            formatTime(leg.endS())
                + " "
                + formatPosition(to)
                + " "
                + formatHeight(leg.floorFt() + leg.climbFt())));
  }

  /**
   * Returns the volumes for the flight's path, as computed by {@link FlightPathConverter}. That
   * class of the main code is thereby tested too.
   */
  private List<NoticeRequest.Volume> trackVolumes() {
    Datum datum =
        flight.reference() == HeightReference.PRESSURE ? Datum.STANDARD_PRESSURE : Datum.W84;
    List<PathPoint> points = new ArrayList<>();
    for (FlightSegment leg : flight.pieces()) {
      Point from = leg.corners().getFirst();
      if (points.isEmpty()) {
        points.add(pathPoint(leg.startS(), from, leg.floorFt()));
      }
      points.add(pathPoint(leg.endS(), from.plus(leg.travel()), leg.floorFt() + leg.climbFt()));
    }
    FlightPathConverter.Result result =
        FlightPathConverter.toVolumes(
            new FlightPath(points, datum),
            TermsDefaults.SEPARATION,
            TermsDefaults.PLANNING,
            TermsDefaults.LIMITS);
    return ((FlightPathConverter.Result.Volumes) result)
        .volumes().stream().map(VolumeRequests::toRequestVolume).toList();
  }

  private PathPoint pathPoint(long timeS, Point point, long heightFt) {
    GeodesicData at = site.toGeographicPosition(point);
    return new PathPoint(
        site.instantAt(timeS).toEpochMilli() * 1_000,
        Position.ofDegrees(at.lat2, at.lon2),
        flight.reference() == HeightReference.PRESSURE ? heightFt : feetToMillimetres(heightFt));
  }

  private NoticeRequest.Declare declareFromFile(LineApi nodeApi, String fileContent) {
    // A node retains only the last few imported files, so the lock ensures that each file is
    // reviewed before another thread imports one.
    synchronized (DeclarationWriter.class) {
      String file = nodeApi.imports().importFile(fileContent.getBytes(UTF_8)).file();
      List<String> mapping = List.of("category-default=" + CATEGORY);
      ImportItem item =
          nodeApi
              .imports()
              .reviewImport(new ImportQuery(file, mapping, null, null))
              .items()
              .getFirst();
      NoticeRequest.Declare read =
          requireNonNull(item.declare(), () -> item.faults() + " in " + fileContent);
      return buildDeclareRequest(requireNonNull(read.volumes()));
    }
  }

  private String formatGeoJson(FlightSegment segment) {
    boolean corridor = segment.radiusM() > 0;
    String coordinates =
        (corridor ? segment.corners().stream() : closedRing(segment))
            .map(corner -> "[" + formatLongitudeAndLatitude(corner) + "]")
            .collect(joining(","));
    return """
    {"type":"Feature","geometry":{"type":"%s","coordinates":%s},
     "properties":{"floor":"%s","ceiling":"%s","start":"%s","end":"%s"%s}}
    """
        .formatted(
            corridor ? "LineString" : "Polygon",
            corridor ? "[" + coordinates + "]" : "[[" + coordinates + "]]",
            formatHeight(segment.floorFt()),
            formatHeight(segment.ceilingFt()),
            formatTime(segment.startS()),
            formatTime(segment.endS()),
            corridor ? ",\"radius\":\"" + formatRadiusNm(segment) + " NM\"" : "");
  }

  private String formatKml(FlightSegment segment) {
    return """
    <kml xmlns="http://www.opengis.net/kml/2.2"><Placemark>
      <TimeSpan><begin>%s</begin><end>%s</end></TimeSpan>
      <ExtendedData>
        <Data name="floor"><value>%s</value></Data>
        <Data name="ceiling"><value>%s</value></Data>
      </ExtendedData>
      <Polygon><outerBoundaryIs><LinearRing>
        <coordinates>%s</coordinates>
      </LinearRing></outerBoundaryIs></Polygon>
    </Placemark></kml>
    """
        .formatted(
            formatTime(segment.startS()),
            formatTime(segment.endS()),
            formatHeight(segment.floorFt()),
            formatHeight(segment.ceilingFt()),
            closedRing(segment).map(this::formatLongitudeAndLatitude).collect(joining(" ")));
  }

  private String formatOpenAir(FlightSegment segment) {
    return """
    AC R
    AN %s
    AL %s
    AH %s
    AA %s/%s
    V X=%s
    DC %s
    """
        .formatted(
            flight.label(),
            formatHeight(segment.floorFt()),
            formatHeight(segment.ceilingFt()),
            formatTime(segment.startS()),
            formatTime(segment.endS()),
            formatSexagesimal(segment.corners().getFirst(), ":"),
            formatRadiusNm(segment));
  }

  private String formatNotam(FlightSegment segment) {
    String centre =
        formatSexagesimal(segment.corners().getFirst(), "").replaceAll("\\d\\d\\.\\d+| ", "");
    return """
    W0001/26 NOTAMN
    Q) ZZZZ/QRTCA/IV/BO/W/000/999/%s020
    A) ZZZZ B) %s C) %s
    E) TEMPO RESTRICTED AREA WI %s
    F) %s G) %s
    """
        .formatted(
            centre,
            NOTAM_TIME_FORMAT.format(site.instantAt(segment.startS())),
            NOTAM_TIME_FORMAT.format(site.instantAt(segment.endS())),
            closedRing(segment)
                .map(corner -> formatSexagesimal(corner, ""))
                .collect(joining(" - ")),
            formatHeight(segment.floorFt()),
            formatHeight(segment.ceilingFt()));
  }

  private static Stream<Point> closedRing(FlightSegment segment) {
    return Stream.concat(segment.corners().stream(), Stream.of(segment.corners().getFirst()));
  }

  private List<String> formatPositions(List<Point> points) {
    return points.stream().map(this::formatPosition).toList();
  }

  private String formatPosition(Point point) {
    GeodesicData at = site.toGeographicPosition(point);
    return String.format(
        Locale.ROOT,
        "%.7f %s %.7f %s",
        Math.abs(at.lat2),
        at.lat2 < 0 ? "S" : "N",
        Math.abs(at.lon2),
        at.lon2 < 0 ? "W" : "E");
  }

  private String formatLongitudeAndLatitude(Point point) {
    GeodesicData at = site.toGeographicPosition(point);
    return String.format(Locale.ROOT, "%.7f,%.7f", at.lon2, at.lat2);
  }

  private String formatSexagesimal(Point point, String separator) {
    GeodesicData at = site.toGeographicPosition(point);
    return formatSexagesimal(at.lat2, "%02d", separator)
        + (at.lat2 < 0 ? "S " : "N ")
        + formatSexagesimal(at.lon2, "%03d", separator)
        + (at.lon2 < 0 ? "W" : "E");
  }

  private static String formatSexagesimal(double degrees, String degreesFormat, String separator) {
    long hundredths = Math.round(Math.abs(degrees) * 360_000);
    return String.format(
        Locale.ROOT,
        String.join(separator, degreesFormat, "%02d", "%05.2f"),
        hundredths / 360_000,
        hundredths / 6_000 % 60,
        (double) (hundredths % 6_000) / 100);
  }

  private static String formatRadiusNm(FlightSegment segment) {
    return String.format(Locale.ROOT, "%.1f", segment.radiusM() / 1_852);
  }

  private String formatHeight(long heightFt) {
    return switch (flight.reference()) {
      case PRESSURE -> heightFt % 100 == 0 ? "FL" + heightFt / 100 : heightFt + " ft STD";
      case ELLIPSOID -> BigDecimal.valueOf(10 * feetToMillimetres(heightFt), 4) + " m W84";
      case SEA_LEVEL -> (heightFt - geoidHeightFt()) + " ft AMSL";
    };
  }

  /** Returns the geoid's height at the site. Its accuracy is tested in the module terrain. */
  private long geoidHeightFt() {
    var centre = new Circle(Position.ofDegrees(site.latitude(), site.longitude()), 1_000_000);
    return Math.round(new Terrain(null).seaLevel(centre).highestMm() / 304.8);
  }

  /**
   * Converts feet to millimetres. The result is exact because all generated heights are multiples
   * of 5 ft.
   */
  private static long feetToMillimetres(long heightFt) {
    return heightFt / 5 * 1_524;
  }

  private String formatTime(long scenarioTimeS) {
    return site.instantAt(scenarioTimeS).toString();
  }
}
