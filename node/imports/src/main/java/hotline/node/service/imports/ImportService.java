package hotline.node.service.imports;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.input.SortieSetting;
import hotline.api.query.ImportApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.flight.Tolerances;
import hotline.formats.AirspaceFile;
import hotline.formats.AirspaceItem;
import hotline.formats.RouteFile;
import hotline.formats.StatedDisclosure;
import hotline.formats.UnsupportedFormats;
import hotline.line.terms.Terms;
import hotline.node.base.RequestMemory;
import hotline.node.config.Disclosure;
import hotline.node.config.TerrainConfig;
import hotline.node.own.EnteredFlightStore;
import hotline.node.points.PointList;
import hotline.node.service.common.LineArea;
import hotline.node.service.common.ViewContext;
import hotline.record.merkle.Merkle;
import hotline.spreadsheet.DayExport;
import hotline.spreadsheet.FlightCopy;
import hotline.spreadsheet.Mapping;
import hotline.spreadsheet.RowDecision;
import hotline.spreadsheet.SheetReading;
import hotline.spreadsheet.SortieReview;
import hotline.spreadsheet.SortieReview.SortieList;
import hotline.spreadsheet.Spreadsheet;
import hotline.spreadsheet.SpreadsheetReview;
import hotline.text.BadInput;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Imports airspace files, spreadsheets, flight plans and GPX files. The most recently uploaded
 * files are held in memory. The mappings from a file's properties to the fields of a notice are
 * stored on disk. This class is thread-safe.
 */
public final class ImportService implements ImportApi {
  private static final long HEAP_BYTES_PER_EXPORTED_FLIGHT = 4_096;
  private static final int CACHED_FILES_MAX = 8;
  private static final long CACHED_FILES_HEAP_BYTES_MAX = Runtime.getRuntime().maxMemory() / 6;

  /**
   * The limit on the outlines in one page of imported items. No further item is added to a page
   * that has reached it.
   */
  private static final int REVIEW_PAGE_OUTLINES_MAX = 500;

  private static final int REVIEW_PAGE_HEAP_BYTES_MAX = 2 << 20;

  /**
   * An airspace file, a spreadsheet, a planning program's file or the copies of repeated flights;
   * exactly one is not null.
   *
   * @param savedNames the settings that come from an earlier file, and were not given for this one
   */
  private record CachedFile(
      @Nullable AirspaceFile file,
      @Nullable Spreadsheet spreadsheet,
      @Nullable RouteFile routes,
      @Nullable List<FlightCopy> copies,
      Map<String, String> settings,
      Set<String> savedNames) {
    CachedFile(@Nullable AirspaceFile file, @Nullable Spreadsheet spreadsheet) {
      this(file, spreadsheet, null, null, Map.of(), Set.of());
    }

    CachedFile(RouteFile routes) {
      this(null, null, routes, null, Map.of(), Set.of());
    }

    /** Returns whether the file lists the party's own flights, as a day plan does. */
    boolean listsFlights() {
      return file == null;
    }

    /** Returns whether a {@link SortieReview} reviews the file. */
    boolean listsSorties() {
      return routes != null || copies != null;
    }

    CachedFile withSettings(Map<String, String> changed, Set<String> saved) {
      return new CachedFile(
          file, spreadsheet, routes, copies, Map.copyOf(changed), Set.copyOf(saved));
    }

    /** Returns this file with its new flights set to broad. */
    CachedFile asBroad() {
      Map<String, String> changed = new HashMap<>(settings);
      changed.put(DISCLOSURE_SETTING_NAME, "broad");
      return withSettings(changed, savedNames);
    }

    /** Returns whether this is an airspace file in which every item says that it is broad. */
    boolean hasOnlyBroadItems() {
      return file != null
          && file.items().stream()
              .allMatch(item -> Boolean.TRUE.equals(StatedDisclosure.of(item).isBroad()));
    }

    long heapBytes() {
      if (copies != null) {
        return copies.stream().mapToLong(FlightCopy::estimatedHeapBytes).sum();
      }
      if (routes != null) {
        return routes.estimatedHeapBytes();
      }
      return spreadsheet != null
          ? spreadsheet.estimatedHeapBytes()
          : Objects.requireNonNull(file).estimatedHeapBytes();
    }

    String mappingKey() {
      if (copies != null) {
        return SortieSetting.COPIES_FORMAT;
      }
      String names =
          file != null
              ? file.formatName() + file.propertyNames()
              : routes != null
                  ? RouteFileConverter.formatOf(routes)
                  : "spreadsheet" + Objects.requireNonNull(spreadsheet).headings();
      return hashHex(names.getBytes(StandardCharsets.UTF_8));
    }
  }

  /**
   * What the reading of a file depends on.
   *
   * @param period the day, which gives "tomorrow" its meaning, or the minute if the file leaves its
   *     times to the clock
   */
  private record ReadingKey(
      CachedFile file,
      Optional<Terms> terms,
      PointList points,
      TerrainConfig terrain,
      Instant period) {}

  /** The formats in which airspace is published, so that the party cannot simply move it. */
  private static final Set<String> RESERVATION_FORMATS = Set.of("NOTAM", "OpenAir");

  private final SpreadsheetFlights flights;
  private final ImportMeetings meetings;
  private final EnteredFlightStore enteredFlights;

  private final ViewContext context;
  private final Supplier<List<FlightViews.Notice>> noticesSupplier;
  private final MappingStore mappingStore;
  private final BroadImportMemory broadMemory;
  private final EncodingMemory encodingMemory;
  private final EncodedImports encodings;

  /**
   * The imported files that are held in memory, by ID. This map, {@code mappingStore} and {@code
   * broadMemory} are guarded by {@code this}.
   */
  private final SequencedMap<String, CachedFile> cachedFilesById = new LinkedHashMap<>();

  /** The sheet that was read last, so that each page of its review does not read it again. */
  private volatile Map.@Nullable Entry<ReadingKey, SheetReading> lastReading;

  /** Like {@link #lastReading}, for a flight plan or a GPX file. */
  private volatile Map.@Nullable Entry<ReadingKey, SortieList> lastSorties;

  public ImportService(
      ViewContext context,
      Supplier<List<FlightViews.Notice>> noticesSupplier,
      SpreadsheetFlights flights,
      ImportMeetings meetings,
      EnteredFlightStore enteredFlights) {
    this.meetings = meetings;
    this.enteredFlights = enteredFlights;
    this.flights = flights;
    this.context = context;
    this.noticesSupplier = noticesSupplier;
    this.mappingStore = new MappingStore(context.config().data());
    this.broadMemory =
        new BroadImportMemory(context.config().data(), mappingStore::hasBroadMapping);
    encodingMemory = new EncodingMemory(context.config().data());
    encodings = new EncodedImports(encodingMemory, (id, text) -> replace(id, parse(text)));
  }

  /** Returns the answers about encodings, which lists of points share. */
  public EncodingMemory encodingMemory() {
    return encodingMemory;
  }

  @Override
  public ImportedFile importFile(byte[] bytes) {
    RequestMemory.reserveInTurn(bytes.length + CACHED_FILES_HEAP_BYTES_MAX);
    String id = hashHex(bytes);
    lastReading = null;
    lastSorties = null;
    if (!encodings.accept(id, bytes)) {
      cacheImportedFile(id, parse(bytes));
    }
    return new ImportedFile(id);
  }

  /** Holds the copies of repeated flights like a file that has been read. */
  public ImportedFile importCopies(List<FlightCopy> copies) {
    String id = hashHex(copies.toString().getBytes(StandardCharsets.UTF_8));
    cacheImportedFile(id, new CachedFile(null, null, null, copies, Map.of(), Set.of()));
    return new ImportedFile(id);
  }

  private synchronized void replace(String id, CachedFile file) {
    cachedFilesById.remove(id);
    cacheImportedFile(id, file);
  }

  private static CachedFile parse(byte[] bytes) {
    Optional<RouteFile> routes = RouteFile.read(bytes, CACHED_FILES_HEAP_BYTES_MAX);
    if (routes.isPresent()) {
      return new CachedFile(routes.get());
    }
    UnsupportedFormats.rejectKnownText(bytes);
    Optional<Spreadsheet> spreadsheet = Spreadsheet.read(bytes, CACHED_FILES_HEAP_BYTES_MAX);
    if (spreadsheet.isPresent()) {
      return new CachedFile(null, spreadsheet.get());
    }
    try {
      return new CachedFile(AirspaceFile.read(bytes, CACHED_FILES_HEAP_BYTES_MAX), null);
    } catch (BadInput e) {
      if (!e.sentence().key().equals("import.no-items")) {
        throw e;
      }
      return new CachedFile(
          null, Spreadsheet.readUnusual(bytes, CACHED_FILES_HEAP_BYTES_MAX).orElseThrow(() -> e));
    }
  }

  /** Declares the selected items of a spreadsheet, a flight plan or a GPX file. */
  public Reply declare(NoticeRequest.DeclareImported request) {
    try {
      CachedFile opened = applyMappingChanges(new ImportQuery(request.file(), null, null, null));
      return flights.declare(() -> reviewForDeclaration(opened), request.keys());
    } catch (BadInput e) {
      return Reply.refused(RefusalCodes.FILE_MALFORMED, e.sentence());
    } catch (RefusedException e) {
      return e.reply();
    }
  }

  /** Reviews a sheet. If all its rows say broad, a later sheet without that column stays broad. */
  private List<RowDecision> reviewForDeclaration(CachedFile opened) {
    if (opened.listsSorties()) {
      return reviewSorties(opened).decisions();
    }
    SpreadsheetReview review = reviewSpreadsheet(opened);
    if (review.saysOnlyBroad()) {
      synchronized (this) {
        broadMemory.remember(/* isSpreadsheet= */ true, /* isBroad= */ true);
      }
    }
    return review.decisions();
  }

  private ReadingKey keyOf(CachedFile opened, ChronoUnit lifetime) {
    return new ReadingKey(
        opened,
        context.terms(),
        context.ownPoints(),
        context.config().terrain(),
        context.clock().instant().truncatedTo(lifetime));
  }

  private SortieReview reviewSorties(CachedFile opened) {
    if (opened.copies() != null) {
      return SortieReview.ofCopies(opened.copies(), opened.settings(), flights.environment());
    }

    RouteFile routes = Objects.requireNonNull(opened.routes());
    ReadingKey key = keyOf(opened, routes.dependsOnClock() ? ChronoUnit.MINUTES : ChronoUnit.DAYS);
    SpreadsheetReview.Environment line = flights.environment();
    Map.Entry<ReadingKey, SortieList> reading = lastSorties;
    if (reading == null || !reading.getKey().equals(key)) {
      Tolerances usual = context.config().tolerances();
      var read = RouteFileConverter.convert(routes, opened.settings(), usual, key.points(), line);
      reading = Map.entry(key, read);
      lastSorties = reading;
    }
    return new SortieReview(reading.getValue(), line);
  }

  private SpreadsheetReview reviewSpreadsheet(CachedFile opened) {
    if (opened.spreadsheet() == null) {
      throw new BadInput("spreadsheet.no-headings");
    }
    ReadingKey key = keyOf(opened, ChronoUnit.DAYS);
    SpreadsheetReview.Environment line = flights.environment();
    Map.Entry<ReadingKey, SheetReading> reading = lastReading;
    if (reading == null || !reading.getKey().equals(key)) {
      var mapping = new Mapping(opened.settings(), opened.savedNames());
      reading = Map.entry(key, new SheetReading(opened.spreadsheet(), mapping, line));
      lastReading = reading;
    }
    return new SpreadsheetReview(reading.getValue(), line);
  }

  @Override
  public DisplayedImport displayImport(ImportQuery query) {
    return encodings
        .applyAnswer(query)
        .map(this::display)
        .map(it -> new DisplayedImport(encodings.annotate(it.review()), it.details(), it.tables()))
        .orElseGet(() -> new DisplayedImport(encodings.ask(query.file()), List.of(), List.of()));
  }

  private DisplayedImport display(ImportQuery query) {
    CachedFile opened = applyMappingChanges(query);
    if (opened.listsSorties()) {
      SortieReview review = reviewSorties(opened);
      return meetings.addToRows(review.display(query), review.decisions());
    }
    if (opened.spreadsheet() != null) {
      SpreadsheetReview review = reviewSpreadsheet(opened);
      return meetings.addToRows(review.display(query), review.decisions());
    }
    return meetings.addToItems(review(query));
  }

  @Override
  public byte[] spreadsheetTemplate() {
    return DayExport.template();
  }

  @Override
  public byte[] exportDay(String day) {
    try {
      LocalDate date = day.equals("all") ? null : LocalDate.parse(day);
      RequestMemory.reserveInTurn(0);
      SpreadsheetReview.Environment line = flights.environment();
      RequestMemory.reserveInTurn(HEAP_BYTES_PER_EXPORTED_FLIGHT * line.flights().size());
      return DayExport.export(
          line.flights(), line.conflicts(), date, line.input(), context.config().urgentProfile());
    } catch (DateTimeParseException e) {
      throw new BadInput("spreadsheet.date");
    }
  }

  private synchronized void cacheImportedFile(String id, CachedFile file) {
    CachedFile existing = cachedFilesById.get(id);
    if (existing == null) {
      Map<String, String> saved = mappingStore.read(file.mappingKey());
      existing = file.withSettings(saved, saved.keySet());
    }
    if (file.hasOnlyBroadItems()) {
      broadMemory.remember(/* isSpreadsheet= */ false, /* isBroad= */ true);
    }
    boolean isSavedAsBroad = Boolean.TRUE.equals(ImportQuery.isBroad(existing.settings()));
    boolean isBroad = broadMemory.beginImport(file.listsFlights(), isSavedAsBroad);
    cachedFilesById.putLast(id, isBroad ? existing.asBroad() : existing);
    while (cachedFilesById.size() > CACHED_FILES_MAX
        || cachedFilesById.values().stream().mapToLong(CachedFile::heapBytes).sum()
            > CACHED_FILES_HEAP_BYTES_MAX) {
      cachedFilesById.pollFirstEntry();
    }
  }

  @Override
  public ImportReview reviewImport(ImportQuery query) {
    return encodings
        .applyAnswer(query)
        .map(rest -> encodings.annotate(review(rest)))
        .orElseGet(() -> encodings.ask(query.file()));
  }

  private ImportReview review(ImportQuery query) {
    Terms terms = context.terms().orElseThrow(() -> new BadInput("import.no-terms"));
    CachedFile opened = applyMappingChanges(query);
    AirspaceFile file = opened.file();
    if (opened.listsSorties()) {
      return reviewSorties(opened).page(query);
    }
    if (file == null) {
      return reviewSpreadsheet(opened).page(query);
    }
    PropertyMapping mapping = new PropertyMapping(opened.settings(), file.propertyNames());
    List<FlightViews.Notice> all = noticesSupplier.get();
    var ownNoticesByLabel =
        all.stream()
            .filter(FlightViews.Notice::own)
            .collect(Collectors.groupingBy(each -> Objects.requireNonNullElse(each.label(), "")));
    var reviewContext =
        new ItemReview.Context(
            mapping, context.bandReader(), terms, new LineArea(terms, all), ownNoticesByLabel);
    String searchText =
        Objects.requireNonNullElse(query.find(), "").strip().toLowerCase(Locale.ROOT);
    List<ImportItem> items = new ArrayList<>();
    int outlineCount = 0;
    long pageHeapBytes = 0;
    int number = Math.max(1, Objects.requireNonNullElse(query.from(), 1));
    for (;
        number <= file.items().size()
            && items.size() < ITEMS_PER_PAGE
            && outlineCount < REVIEW_PAGE_OUTLINES_MAX
            && pageHeapBytes < REVIEW_PAGE_HEAP_BYTES_MAX;
        number++) {
      AirspaceItem item = file.items().get(number - 1);
      if (query.setAside() != null && query.setAside() != (item.setAsideReason != null)) {
        continue;
      }
      if (searchText.isEmpty()
          || searchText.equals("#" + number)
          || item.properties.values().stream()
              .anyMatch(value -> value.toLowerCase(Locale.ROOT).contains(searchText))) {
        List<ImportItem> periods = ItemReview.reviewPeriods(reviewContext, item, number);
        items.addAll(periods);
        outlineCount += periods.stream().mapToInt(each -> each.outlines().size()).sum();
        pageHeapBytes += item.estimateHeapBytes();
      }
    }
    if (RESERVATION_FORMATS.contains(file.formatName())) {
      enteredFlights.rememberReservations(
          items.stream().flatMap(each -> Stream.ofNullable(each.declare())).toList());
    }
    List<ImportSetting> settings =
        ALL_SETTING_NAMES.stream()
            .map(name ->
                new ImportSetting(name, mapping.setting(name), mapping.defaultProperties(name)))
            .toList();
    return new ImportReview(
        query.file(),
        file.formatName(),
        /* ansi= */ false,
        file.items().size(),
        (int) file.items().stream().filter(item -> item.setAsideReason != null).count(),
        List.copyOf(file.propertyNames()),
        terms.categories(),
        settings,
        items,
        number > file.items().size() ? null : number,
        null);
  }

  /**
   * Applies the mapping changes in the query to the imported file that it names, and returns the
   * file with its updated settings. These say broad whenever a new flight would be, also by the
   * party's default, so a review can tell from each request whether its flight is broad.
   */
  private synchronized CachedFile applyMappingChanges(ImportQuery query) {
    CachedFile before = cachedFilesById.get(query.file());
    if (before == null) {
      throw new BadInput("import.file-gone");
    }
    Map<String, String> settings = new HashMap<>(before.settings());
    Set<String> savedNames = new HashSet<>(before.savedNames());
    boolean choosesDisclosure = false;
    for (String change : Objects.requireNonNullElse(query.mapping(), List.<String>of())) {
      String[] pair = change.split("=", 2);
      if (pair.length < 2) {
        throw new BadInput(
            "import.unknown-setting", AirspaceItem.truncate(change), ALL_SETTING_NAMES);
      }
      settings.put(pair[0].strip(), pair[1]);
      savedNames.remove(pair[0].strip());
      choosesDisclosure |= pair[0].strip().equals(DISCLOSURE_SETTING_NAME);
    }
    settings.values().removeIf(String::isBlank);
    if (before.listsSorties() && !settings.equals(before.settings())) {
      settings = SortieAnswers.normalise(settings, context.inputReader());
    } else if (before.spreadsheet() != null && !settings.equals(before.settings())) {
      settings = SortieAnswers.normalisePlaces(settings, context.inputReader());
      settings = before.spreadsheet().acceptRemarks(settings, before.settings());
    }
    CachedFile after = before.withSettings(settings, savedNames);
    Boolean isBroad = ImportQuery.isBroad(settings);
    if (choosesDisclosure || !after.equals(before)) {
      if (before.file() != null) {
        PropertyMapping.validateSettings(settings, before.file().propertyNames());
      } else if (before.spreadsheet() != null) {
        before.spreadsheet().validateSettings(settings);
      }
      mappingStore.write(before.mappingKey(), SortieAnswers.toSave(settings));
      if (choosesDisclosure) {
        broadMemory.remember(before.listsFlights(), Boolean.TRUE.equals(isBroad));
      }
      cachedFilesById.put(query.file(), after);
    }
    return isBroad == null && context.config().disclosure() == Disclosure.BROAD
        ? after.asBroad()
        : after;
  }

  /**
   * Passes the points and stretches that were given for a file to a store, and then removes them
   * from the file's settings, so that a later correction in the store applies to this file too.
   *
   * @param names the settings to pass on, or null for all that are points or stretches
   * @param store also learns whether the file is a sheet. An answer that it removes from the map
   *     stays with the file
   * @throws BadInput if the file is gone, or lacks one of the named settings
   */
  public synchronized <T> T moveAnswers(
      String id, @Nullable List<String> names, BiFunction<Map<String, String>, Boolean, T> store) {
    CachedFile file = cachedFilesById.get(id);
    if (file == null) {
      throw new BadInput("import.file-gone");
    }
    Map<String, String> moved = new TreeMap<>(file.settings());
    moved
        .keySet()
        .removeIf(
            it -> !SortieSetting.canBeRemembered(it) || (names != null && !names.contains(it)));
    if (names != null && !moved.keySet().containsAll(names)) {
      throw new BadInput("points.no-answer");
    }
    T result = store.apply(moved, file.spreadsheet() != null);
    Map<String, String> rest = new HashMap<>(file.settings());
    rest.keySet().removeAll(moved.keySet());
    cachedFilesById.put(id, file.withSettings(rest, file.savedNames()));
    return result;
  }

  static String hashHex(byte[] bytes) {
    return Merkle.leaf(bytes).hex();
  }
}
