package hotline.node.service.imports;

import hotline.airspace.Circle;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.BandReader.EstimatedCeiling;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedHeight;
import hotline.airspace.typed.TypedTime;
import hotline.api.query.ImportApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.formats.AirspaceItem;
import hotline.formats.PolygonConverter;
import hotline.formats.Shape;
import hotline.formats.StatedDisclosure;
import hotline.line.base.QuantityFormat;
import hotline.line.commitment.Commitment;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.service.common.LineArea;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts one imported item into the request that would declare it, together with the errors,
 * warnings and notes for the user.
 */
final class ItemReview {
  private static final int LABEL_LENGTH_MAX = 80;
  private static final int PREVIEW_CIRCLE_VERTEX_COUNT = 36;
  private static final Pattern TIME_WITHOUT_DATE_PATTERN =
      Pattern.compile("\\d\\d?:[\\d:.+]+\\D*|\\d{4}\\D*");
  private static final Pattern TIME_WITHOUT_ZONE_PATTERN =
      Pattern.compile(".{8,}[T ]\\d\\d?:[\\d:.]+");

  /**
   * The settings and the state of the line that are needed to review the items of an imported file.
   *
   * @param ownNoticesByLabel this party's notices that have not ended, by label
   */
  record Context(
      PropertyMapping mapping,
      BandReader bands,
      Terms terms,
      LineArea area,
      Map<String, List<FlightViews.Notice>> ownNoticesByLabel) {
    InputReader input() {
      return bands.input();
    }
  }

  private final Context context;
  private final AirspaceItem item;
  private final Set<Sentence> notes;
  private final Set<Sentence> warnings;
  private final Set<Sentence> errors = new LinkedHashSet<>();
  private final Set<NoticeRequest.Volume> volumes = new LinkedHashSet<>();
  private final List<List<Long>> previewOutlinesLatLng = new ArrayList<>();
  private @Nullable TimeInterval itemInterval;

  /** The period to declare instead of the item's own start and end, or null. */
  private @Nullable TimeInterval period;

  /** Which of the flights of a superseded NOTAM this draft replaces or ends, in order of time. */
  private int supersededIndex;

  private boolean endsSupersededFlight;
  private NoticeRequest.@Nullable Continuation continuation;

  ItemReview(Context context, AirspaceItem item) {
    this.context = context;
    this.item = item;
    this.notes = new LinkedHashSet<>(item.notes);
    this.warnings = new LinkedHashSet<>();
    if (item.setAsideReason != null) {
      warnings.add(item.setAsideReason);
    }
    warnings.addAll(item.warnings);
    endsSupersededFlight = item.isCancellation;
  }

  /**
   * Returns one draft for each of the item's periods within the horizon. If the item supersedes
   * more flights than it has periods, further drafts end the others.
   */
  static List<ImportApi.ImportItem> reviewPeriods(
      Context context, AirspaceItem item, int itemNumber) {
    ItemPeriods expansion = ItemPeriods.of(context, item);
    int ownCount = Math.max(1, expansion.periods().size());
    int count =
        Math.max(ownCount, item.error == null ? supersededNotices(context, item).size() : 0);
    List<ImportApi.ImportItem> drafts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      ItemReview review = new ItemReview(context, item);
      review.period = i < expansion.periods().size() ? expansion.periods().get(i) : null;
      review.supersededIndex = i;
      review.continuation = expansion.continuation();
      review.endsSupersededFlight |= i >= ownCount;
      review.warnings.addAll(expansion.warnings());
      review.notes.addAll(i == ownCount - 1 ? expansion.notes() : List.of());
      drafts.add(review.buildImportItem(itemNumber));
    }
    return drafts;
  }

  /** Returns this party's notices whose label is the number of the superseded NOTAM. */
  private static List<FlightViews.Notice> supersededNotices(Context context, AirspaceItem item) {
    return item.supersededNotamNumber == null
        ? List.of()
        : context.ownNoticesByLabel().getOrDefault(item.supersededNotamNumber, List.of()).stream()
            .sorted(Comparator.comparing(FlightViews.Notice::start))
            .toList();
  }

  ImportApi.ImportItem buildImportItem(int itemNumber) {
    String label =
        context.mapping().fieldValue("label", item.properties).replaceAll("[\\p{Cc}\\p{Cs}]", " ");
    label =
        label
            .codePoints()
            .limit(LABEL_LENGTH_MAX)
            .mapToObj(Character::toString)
            .collect(Collectors.joining());
    List<String> categories = context.terms().categories();
    String category = context.mapping().resolveCategory(item.properties, categories);
    if (category.isEmpty() && item.isNotam && !endsSupersededFlight && !categories.isEmpty()) {
      category = categories.getFirst();
      notes.add(Sentence.of("import.note.category", category));
    }
    FlightViews.Notice supersededNotice = findSupersededNotice();
    if (item.error != null) {
      errors.add(item.error);
    } else if (!endsSupersededFlight) {
      if (!categories.contains(category)) {
        errors.add(
            category.isEmpty()
                ? missingFieldMessage("category")
                : Sentence.of("import.unknown-category", category, categories));
      }
      runAndCollectError(this::convertShapesToVolumes);
    }
    for (FlightViews.Notice candidate :
        context.ownNoticesByLabel().getOrDefault(label, List.of())) {
      if (isLikelyDuplicateOf(candidate, label)) {
        warnings.add(Sentence.of("import.declared-already", candidate.reference()));
      }
    }
    NoticeRequest.Declare declare = null;
    NoticeRequest.ChangeState end = null;
    if (errors.isEmpty() && supersededNotice == null) {
      declare =
          NoticeRequest.Declare.builder(category)
              .label(label.isEmpty() ? null : label)
              .volumes(List.copyOf(volumes))
              .broad(chooseBroad(replacesBroadFlight(label), context.mapping().isBroad()))
              .continuation(continuation)
              .build();
    } else if (errors.isEmpty() && supersededNotice != null && endsSupersededFlight) {
      end =
          new NoticeRequest.ChangeState(
              supersededNotice.entity(), NoticeStatus.ENDED, supersededNotice.version());
    } else if (errors.isEmpty() && supersededNotice != null) {
      declare =
          NoticeRequest.Declare.builder(category)
              .entity(supersededNotice.entity())
              .label(label)
              .volumes(List.copyOf(volumes))
              .release(supersededNotice.release())
              .version(supersededNotice.version())
              .broad(chooseBroad(supersededNotice.broad() != null, null))
              .continuation(
                  Objects.requireNonNullElse(continuation, NoticeRequest.Continuation.NONE))
              .build();
    }
    String key =
        ImportService.hashHex((itemNumber + " " + declare + end).getBytes(StandardCharsets.UTF_8));
    return new ImportApi.ImportItem(
        itemNumber,
        item.lineNumber,
        key,
        label,
        item.setAsideReason != null,
        declare,
        end,
        itemInterval == null ? null : Micros.toInstant(itemInterval.startUs()),
        itemInterval == null ? null : Micros.toInstant(itemInterval.endUs()),
        describeHeights(),
        previewOutlinesLatLng,
        List.copyOf(errors),
        List.copyOf(warnings),
        List.copyOf(notes),
        null);
  }

  /** Returns the choice of the request, and warns if an exact flight may be meant to be broad. */
  private @Nullable Boolean chooseBroad(boolean wasBroad, @Nullable Boolean importIsBroad) {
    StatedDisclosure stated = StatedDisclosure.of(item);
    Boolean choice = stated.isBroad() == null ? importIsBroad : stated.isBroad();
    if (wasBroad || Boolean.TRUE.equals(choice)) {
      return true;
    }
    if (stated.doubt() != null) {
      warnings.add(Sentence.of("import.may-be-broad", stated.doubt()));
    }
    return choice;
  }

  /**
   * Returns whether the item imports a broad flight again, or is a further period of one. The
   * flight may have been moved or renamed since, so any two of its label, time and place suffice.
   */
  private boolean replacesBroadFlight(String label) {
    return supersededNotices(context, item).stream().anyMatch(each -> each.broad() != null)
        || context.ownNoticesByLabel().values().stream()
            .flatMap(List::stream)
            .filter(each -> each.broad() != null && isComparableWith(each))
            .anyMatch(each ->
                label.equals(Objects.requireNonNullElse(each.label(), ""))
                    ? isLikelyDuplicateOf(each, label) || beginsAtSameCorner(each)
                    : overlapsInTime(each) && beginsAtSameCorner(each));
  }

  private Sentence describeHeights() {
    return Sentence.join(
        "; ",
        volumes.stream()
            .map(each -> Sentence.of("import.range", each.floor(), each.ceiling()))
            .distinct()
            .toList());
  }

  /**
   * Returns whether the imported item appears to duplicate an existing notice with the same label.
   * Their times must overlap. If the label is empty, their outlines must also begin at the same
   * corner.
   */
  private boolean isLikelyDuplicateOf(FlightViews.Notice notice, String label) {
    return isComparableWith(notice)
        && overlapsInTime(notice)
        && (!label.isEmpty() || beginsAtSameCorner(notice));
  }

  private boolean isComparableWith(FlightViews.Notice notice) {
    return !volumes.isEmpty() && !notice.flownVolumes().isEmpty();
  }

  private boolean overlapsInTime(FlightViews.Notice notice) {
    return itemInterval != null
        && itemInterval.overlaps(
            new TimeInterval(
                Micros.fromInstant(notice.flownVolumes().getFirst().start()),
                notice.flownVolumes().stream()
                    .mapToLong(volume -> Micros.fromInstant(volume.end()))
                    .max()
                    .orElseThrow()));
  }

  private boolean beginsAtSameCorner(FlightViews.Notice notice) {
    List<Long> corners = notice.flownVolumes().getFirst().outlineLatLngNanodegrees();
    String first = QuantityFormat.formatPosition(new Position(corners.get(0), corners.get(1)));
    return volumes.iterator().next().outline().getFirst().equals(first);
  }

  private static String validateRadius(String text) {
    TypedDistance.mm(text);
    return text;
  }

  /** Returns the notice that this draft replaces or ends, or null if there is none. */
  private FlightViews.@Nullable Notice findSupersededNotice() {
    List<FlightViews.Notice> found = supersededNotices(context, item);
    if (item.supersededNotamNumber != null && found.isEmpty()) {
      (item.isCancellation ? errors : notes)
          .add(Sentence.of("import.nothing-superseded", item.supersededNotamNumber));
    }
    if (supersededIndex >= found.size()) {
      return null;
    }
    warnings.add(
        Sentence.of(
            endsSupersededFlight ? "import.ends" : "import.amends",
            found.get(supersededIndex).reference(),
            item.supersededNotamNumber));
    return found.get(supersededIndex);
  }

  private void convertShapesToVolumes() {
    if (item.shapes.isEmpty()) {
      throw new BadInput("import.no-geometry");
    }
    int maxParts = Math.min(context.terms().limits().volumesPerNotice(), Commitment.VOLUMES_MAX);
    int parts =
        item.shapes.stream()
            .mapToInt(shape -> shape.kind() == Shape.Kind.LINE ? shape.lngLat().length / 2 - 1 : 1)
            .sum();
    if (parts > maxParts) {
      throw new BadInput("import.too-many-parts", parts, maxParts);
    }
    String start = period == null ? readTimeField("start") : TypedTime.write(period.startUs());
    String end = period == null ? readTimeField("end") : TypedTime.write(period.endUs());
    if (!start.isEmpty() && !end.isEmpty()) {
      runAndCollectError(() -> setAndValidateInterval(context.input().interval(start, end)));
    }
    if (period != null) {
      // Reports the warnings about the times from which the period was derived.
      readTimeField("start");
    }
    List<Footprint> footprints = new ArrayList<>();
    for (Shape shape : item.shapes) {
      Map<String, String> properties = new HashMap<>(item.properties);
      properties.putAll(shape.properties());
      String floor = readField("floor", properties, this::validateHeight);
      String ceiling =
          readField("ceiling", properties, text -> validateHeight(convertCeilingToMsl(text)));
      String radius =
          shape.kind() == Shape.Kind.RING
              ? ""
              : readField("radius", properties, ItemReview::validateRadius);
      compareWithFreeText(properties, radius);
      for (List<Position> corners : outlinesOf(shape, radius)) {
        List<String> outline = corners.stream().map(QuantityFormat::formatPosition).toList();
        String circleRadius = corners.size() == 1 ? radius : null;
        Footprint footprint = context.input().footprint(outline, circleRadius);
        String top =
            floor.isEmpty() || ceiling.isEmpty() ? ceiling : checkBand(floor, ceiling, footprint);
        if (volumes.add(
            new NoticeRequest.Volume(outline, circleRadius, floor, top, start, end, null))) {
          footprints.add(footprint);
          addPreviewOutline(footprint);
        }
      }
    }
    String ceiling = context.mapping().fieldValue("ceiling", item.properties);
    if (item.isDrawnCeiling(ceiling)) {
      notes.add(Sentence.of("import.note.drawn-ceiling"));
      DrawnHeights.check(context, item, ceiling, footprints).ifPresent(warnings::add);
    }
  }

  private void compareWithFreeText(Map<String, String> properties, String radius) {
    String ceiling = context.mapping().fieldValue("ceiling", properties);
    item.checkStatedHeights(context.mapping().fieldValue("floor", properties), ceiling)
        .ifPresent(warnings::add);
    item.checkRemarkedSize(radius.isEmpty() ? 0 : TypedDistance.mm(radius))
        .ifPresent(warnings::add);
  }

  /**
   * Returns the outlines of an imported shape. A polyline produces one outline for each of its
   * legs.
   */
  private List<List<Position>> outlinesOf(Shape shape, String radius) {
    if (shape.kind() == Shape.Kind.RING) {
      return List.of(PolygonConverter.toOutlineCorners(shape, notes, warnings));
    }
    List<Position> points = shape.positions();
    if (radius.isEmpty() || points.size() == 1) {
      return radius.isEmpty() ? List.of() : List.of(points);
    }
    try {
      return IntStream.range(1, points.size())
          .mapToObj(i ->
              Outline.around(points.subList(i - 1, i + 1), TypedDistance.mm(radius)).vertices())
          .toList();
    } catch (IllegalArgumentException e) {
      throw new BadInput("import.leg");
    }
  }

  private void addPreviewOutline(Footprint footprint) {
    context.area().warningIfFarFromArea(footprint).ifPresent(warnings::add);
    Stream<Position> corners =
        switch (footprint) {
          case Outline outline -> outline.vertices().stream();
          case Circle circle ->
              IntStream.range(0, PREVIEW_CIRCLE_VERTEX_COUNT)
                  .mapToObj(i ->
                      circle
                          .centre()
                          .toward(i * 360_000L / PREVIEW_CIRCLE_VERTEX_COUNT, circle.radiusMm()));
        };
    previewOutlinesLatLng.add(
        corners.flatMap(at -> Stream.of(at.latNanodegrees(), at.lngNanodegrees())).toList());
  }

  private String readTimeField(String field) {
    return readField(
        field,
        item.properties,
        text -> {
          context.input().endUs(text, context.input().nowUs());
          if (TIME_WITHOUT_DATE_PATTERN.matcher(text).matches()
              && item.properties.containsValue(text)) {
            warnings.add(Sentence.of("import.no-day", text));
          }
          if (TIME_WITHOUT_ZONE_PATTERN.matcher(text).matches()) {
            notes.add(Sentence.of("import.note.utc"));
          }
          return text;
        });
  }

  private void setAndValidateInterval(TimeInterval interval) {
    itemInterval = interval;
    long longestUs = context.terms().limits().noticeDurationUs();
    if (interval.endUs() <= context.input().nowUs()) {
      throw new BadInput("import.over");
    }
    if (interval.endUs() - interval.startUs() > longestUs) {
      throw new BadInput("import.too-long", Duration.ofMillis(longestUs / 1_000));
    }
  }

  /** Measures an AGL ceiling from the mapping's ground, which takes precedence over terrain. */
  private String convertCeilingToMsl(String ceiling) {
    String ground = context.mapping().ground();
    if (ground.isEmpty() || !TypedHeight.isAboveGround(ceiling)) {
      return ceiling;
    }
    notes.add(Sentence.of("import.note.ground", ceiling, ground));
    return TypedHeight.aboveSea(ceiling, TypedDistance.mm(ground));
  }

  private String validateHeight(String text) {
    var _ = context.input().height(text);
    return text;
  }

  /**
   * Checks the heights over one outline, and notes how they will be converted or widened.
   *
   * @return the ceiling to declare, which for a NOTAM may be measured from the estimated ground
   */
  private String checkBand(String floor, String ceiling, Footprint footprint) {
    try {
      Optional<EstimatedCeiling> estimate =
          item.isNotam
              ? context.bands().estimateCeiling(floor, ceiling, List.of(footprint))
              : Optional.empty();
      estimate.ifPresent(it -> notes.add(it.note()));
      String top = estimate.map(EstimatedCeiling::ceiling).orElse(ceiling);
      Sentence readBack = context.bands().read(floor, top, footprint).readBack();
      if (!readBack.isEmpty()) {
        notes.add(readBack);
      }
      return top;
    } catch (BadInput e) {
      boolean lacksTerrain = e.sentence().key().equals("input.ceiling-needs-terrain");
      errors.add(
          lacksTerrain ? e.sentence().followedBy(Sentence.of("import.no-ground")) : e.sentence());
      return ceiling;
    }
  }

  /**
   * Returns the text of one field of the imported item, after {@code validator} has validated or
   * converted it. If {@code validator} rejects the text, this method records the error and returns
   * an empty string.
   */
  private String readField(
      String field, Map<String, String> properties, Function<String, String> validator) {
    String text = context.mapping().fieldValue(field, properties);
    try {
      return validator.apply(text);
    } catch (BadInput e) {
      errors.add(
          text.isEmpty()
              ? missingFieldMessage(field)
              : Sentence.of(
                  "import.bad-value",
                  Sentence.displayNameOf("import.field", field),
                  text,
                  e.sentence()));
      return "";
    }
  }

  private static Sentence missingFieldMessage(String field) {
    return Sentence.of("import.missing", Sentence.displayNameOf("import.field", field));
  }

  private void runAndCollectError(Runnable step) {
    try {
      step.run();
    } catch (BadInput e) {
      errors.add(e.sentence());
    }
  }
}
