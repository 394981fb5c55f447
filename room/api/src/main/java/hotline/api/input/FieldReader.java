package hotline.api.input;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedDuration;
import hotline.airspace.typed.TypedHeight;
import hotline.airspace.typed.TypedPosition;
import hotline.api.request.InForm;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.FlightViews;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses single form fields with the node's own parser, so that a form can show how its input was
 * interpreted. The parsing methods throw {@link BadInput} for text that the node would refuse.
 */
public final class FieldReader {
  private final InputReader input;
  private final BandReader bands;
  private final PlaceNames.OwnPoints ownPoints;

  private final Consumer<Map<String, String>> aircraftValidator;
  private final Function<HeightBand, Sentence> admittedLevels;

  /**
   * Creates a reader.
   *
   * @param aircraftValidator validates the fields of a {@link TrafficRequest.AircraftIdentifiers},
   *     given by name
   * @param admittedLevels describes the levels that a condition with the given band admits
   */
  public FieldReader(
      BandReader bands,
      Consumer<Map<String, String>> aircraftValidator,
      Function<HeightBand, Sentence> admittedLevels,
      PlaceNames.OwnPoints ownPoints) {
    this.ownPoints = ownPoints;
    this.admittedLevels = admittedLevels;
    this.aircraftValidator = aircraftValidator;
    this.bands = bands;
    this.input = bands.input();
  }

  /** Creates a reader that does not know the terms. */
  public FieldReader(BandReader bands, Consumer<Map<String, String>> aircraftValidator) {
    this(bands, aircraftValidator, _ -> Sentence.EMPTY, PlaceNames.OwnPoints.NONE);
  }

  /** Creates a reader that knows neither the geoid nor the terrain. */
  public FieldReader(InputReader input, Consumer<Map<String, String>> aircraftValidator) {
    this(BandReader.withoutTerrain(input), aircraftValidator);
  }

  /**
   * An area that was parsed from a form field.
   *
   * @param words a description of the area for the user
   * @param latLng the vertices of a polygon, or the centre of a circle, as alternating latitudes
   *     and longitudes in nanodegrees
   * @param radiusMm the radius of a circle; null for a polygon
   */
  public record Area(Sentence words, List<Long> latLng, @Nullable Long radiusMm) {}

  /** Returns the reader for the fields of a route. */
  public RouteReader routeReader() {
    return new RouteReader(bands);
  }

  /** Returns the reader that searches for places and describes positions. */
  public PlaceReader placeReader() {
    return new PlaceReader(input);
  }

  /** Returns the names for the places of this party's flights. */
  public PlaceNames placeNames() {
    return new PlaceNames(input, ownPoints);
  }

  public Area parseArea(List<String> lines) {
    return switch (input.footprint(lines, null)) {
      case Circle(Position centre, long mm) ->
          new Area(
              Sentence.of("field.circle", Distances.formatSeparation(mm), describePosition(centre)),
              flattenToLatLng(List.of(centre)),
              mm);
      case Outline outline -> {
        List<Position> corners = outline.vertices();
        yield new Area(
            Sentence.of("field.outline", corners.size(), describePosition(corners.getFirst())),
            flattenToLatLng(corners),
            null);
      }
    };
  }

  static List<Long> flattenToLatLng(List<Position> positions) {
    return positions.stream()
        .flatMap(each -> Stream.of(each.latNanodegrees(), each.lngNanodegrees()))
        .toList();
  }

  public Sentence describeTypedPosition(String text) {
    return describePosition(input.position(text));
  }

  /**
   * Describes a position with its distance from the nearest named point, which helps the user to
   * notice swapped coordinates.
   */
  private Sentence describePosition(Position at) {
    String coordinates = placeReader().titleAndCoordinates(at);
    // Each named point is listed twice, by its short name and then by its full title. Search in
    // reverse so that the full title is chosen.
    return input.points().reversed().stream()
        .min(Comparator.comparingLong(point -> point.getValue().distanceMm(at)))
        .map(point ->
            point.getValue().equals(at)
                ? Sentence.join(", ", List.of(point.getKey(), TypedPosition.readable(at)))
                : Sentence.of(
                    "field.place",
                    coordinates,
                    Distances.formatSeparation(point.getValue().distanceMm(at)),
                    point.getKey()))
        .orElse(Sentence.verbatim(coordinates));
  }

  /**
   * Validates the identifiers of an aircraft, such as its call sign. The result is always an empty
   * message, because valid identifiers need no explanation in the form.
   */
  public Sentence validateAircraft(Map<String, String> fields) {
    aircraftValidator.accept(fields);
    return Sentence.EMPTY;
  }

  /** Checks that the text is a valid floor or ceiling, and throws {@link BadInput} if it is not. */
  public void validateHeight(String text) {
    var _ = input.height(text);
  }

  /**
   * Describes the height band of a party's condition, by the levels that it admits. Heights that
   * would need a safety margin, such as altitudes above sea level, are rejected.
   */
  public Sentence describeExactBand(String floor, String ceiling) {
    HeightBand band = TypedHeight.exactBand(floor, ceiling);
    Sentence admitted = admittedLevels.apply(band);
    return admitted.isEmpty() ? describeBand(floor, ceiling) : admitted;
  }

  /** Describes a height band that applies to no particular place. */
  public Sentence describeBand(String floor, String ceiling) {
    return describeReading(floor, ceiling, bands.read(floor, ceiling, null));
  }

  /** Describes the height band of an area. An invalid area is treated as unknown. */
  public Sentence describeBandOverArea(String floor, String ceiling, List<String> areaLines) {
    Footprint area = Typed.of(() -> input.footprint(areaLines, null)).asOptional().orElse(null);
    return describeReading(floor, ceiling, bands.read(floor, ceiling, area));
  }

  /** Describes the height band at a position. An empty or invalid one is treated as unknown. */
  public Sentence describeBandNear(String floor, String ceiling, String position) {
    Position at = Typed.of(() -> input.position(position)).asOptional().orElse(null);
    return describeReading(floor, ceiling, bands.readNear(floor, ceiling, at));
  }

  /**
   * Returns the height of the highest ground under a volume in feet above the W84 ellipsoid, for
   * display, or empty if the terrain there is unknown.
   */
  public OptionalLong highestGroundFeet(FlightViews.Volume volume) {
    EarthSurface surface = bands.surface();
    if (surface == null) {
      return OptionalLong.empty();
    }
    NoticeRequest.Volume exact = toExactRequestVolume(volume);
    try {
      Footprint area = input.footprint(exact.outline(), exact.radius());
      long mm = surface.ground(area).highestMm() + surface.seaLevel(area).highestMm();
      return OptionalLong.of(Math.round(10.0 * mm / Datum.TENTHS_OF_MM_PER_FOOT));
    } catch (BadInput _) {
      return OptionalLong.empty();
    }
  }

  /** Formats a band with {@link RoundedLevels}, by the sea level at a place. */
  public String roundLevelsAt(FlightViews.Band band, FlightViews.Place place) {
    EarthSurface surface = bands.surface();
    return surface == null
        ? RoundedLevels.anywhere(band)
        : RoundedLevels.of(
            band.datum(),
            band.floor(),
            band.ceiling(),
            () ->
                surface.seaLevel(
                    new Circle(
                        new Position(place.latNanodegrees(), place.lngNanodegrees()),
                        TypedDistance.NAUTICAL_MILE_MM)));
  }

  /** Reads heights back. Those that were converted are first repeated as they were typed. */
  static Sentence describeReading(String floor, String ceiling, BandReader.Reading reading) {
    HeightBand band = reading.band();
    boolean isFromGround = band.floor() == band.datum().least();
    boolean isUnlimited = band.ceiling() == band.datum().most();
    String low = isFromGround ? "GND" : formatLevel(band.datum(), band.floor());
    String high = isUnlimited ? "UNL" : formatLevel(band.datum(), band.ceiling());
    Sentence checked;
    if (isFromGround || isUnlimited) {
      checked = Sentence.of("field.band", low, high);
    } else if (band.datum() == Datum.STANDARD_PRESSURE) {
      checked = Sentence.of("field.levels", low, high, band.floor(), band.ceiling());
    } else {
      checked = Sentence.of("field.heights", low, high);
    }
    if (reading.readBack().isEmpty()) {
      return checked;
    }
    Sentence typed =
        floor.equals(ceiling)
            ? Sentence.verbatim(floor.strip() + ".")
            : Sentence.of("field.band", floor.strip(), ceiling.strip());
    return typed
        .followedBy(Sentence.of("field.checked-as", checked))
        .followedBy(reading.readBack());
  }

  /**
   * Formats a height as a flight level if it is exactly one, and otherwise as a number with its
   * unit.
   */
  public static String formatLevel(Datum datum, long height) {
    return datum == Datum.STANDARD_PRESSURE && height >= 0 && height < 100_000 && height % 100 == 0
        ? TypedHeight.flightLevel(height / 100)
        : TypedHeight.write(datum, height);
  }

  /**
   * Returns a typed height after a change of level, in the reference in which it was typed.
   *
   * @throws BadInput if the text is not a height
   */
  public static String raiseLevel(String level, long feet) {
    return TypedHeight.read(level)
        .asOptional()
        .filter(_ -> BandReader.isExact(level))
        .map(height -> {
          long change =
              height.datum().isInFeet()
                  ? feet
                  : Math.floorDiv(feet * Datum.TENTHS_OF_MM_PER_FOOT + 5, 10L);
          return formatLevel(height.datum(), height.value() + change);
        })
        .orElseGet(() -> BandReader.raise(level, feet));
  }

  public Instant parseTime(InForm.Quantity meaning, String text) {
    return toInstant(
        switch (meaning) {
          case EVENT_TIME -> input.eventUs(text);
          case START_TIME -> input.startUs(text);
          case NEXT_TIME -> input.nextUs(text);
          case FUTURE_TIME -> input.futureUs(text);
          case PAST_TIME -> input.pastUs(text);
          default -> input.nearestUs(text);
        });
  }

  public Instant parseEndTime(String text, Instant start) {
    return toInstant(input.endUs(text, toEpochMicros(start)));
  }

  /**
   * Parses the start of a time span that may be in the past, in progress or in the future. The end
   * is used to infer a missing date.
   */
  public Instant parseSpanStart(String start, String end) {
    return toInstant(input.spanStartUs(start, end, input.nearestUs(start)));
  }

  /**
   * Parses the start and end times of a flight, and returns them as a list of two instants. If
   * {@code enteredLater} is true, the flight is assumed to be in the past.
   */
  public List<Instant> parseInterval(String start, String end, boolean enteredLater) {
    TimeInterval times = enteredLater ? input.pastInterval(start, end) : input.interval(start, end);
    return List.of(toInstant(times.startUs()), toInstant(times.endUs()));
  }

  /** Parses a signed duration. A bare number is interpreted in {@code unit}. */
  public static Duration parseDuration(String text, ChronoUnit unit) {
    String unsigned = text.strip().replaceFirst("^[-−+]", "");
    long sign = text.strip().matches("[-−].*") ? -1 : 1;
    return TypedInput.tryParseInteger(text)
        .map(number -> Duration.of(number, unit))
        .orElseGet(() -> Duration.of(sign * TypedDuration.us(unsigned), ChronoUnit.MICROS));
  }

  /** Formats a time to the second, as an officer would type it. */
  public static String formatShortTime(Instant at) {
    return at.truncatedTo(ChronoUnit.SECONDS).toString().replace('T', ' ').replace(":00Z", "Z");
  }

  /** Formats a volume as request fields that parse back to exactly the same volume. */
  public static NoticeRequest.Volume toExactRequestVolume(FlightViews.Volume volume) {
    List<Long> flat = volume.outlineLatLngNanodegrees();
    Long radiusMm = volume.radiusMm();
    Datum datum = volume.band().datum();
    return new NoticeRequest.Volume(
        IntStream.range(0, flat.size() / 2)
            .mapToObj(i -> TypedPosition.write(new Position(flat.get(2 * i), flat.get(2 * i + 1))))
            .toList(),
        radiusMm == null ? null : TypedDistance.write(radiusMm),
        TypedHeight.write(datum, volume.band().floor()),
        TypedHeight.write(datum, volume.band().ceiling()),
        volume.start().toString(),
        volume.end().toString(),
        volume.path());
  }

  static Instant toInstant(long us) {
    return Instant.EPOCH.plus(us, ChronoUnit.MICROS);
  }

  static long toEpochMicros(Instant at) {
    return ChronoUnit.MICROS.between(Instant.EPOCH, at);
  }
}
