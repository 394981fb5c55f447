package hotline.node.service.points;

import hotline.airspace.table.PointRow;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.api.query.PointApi;
import hotline.api.query.PointApi.PointSource;
import hotline.formats.UnsupportedFormats;
import hotline.formats.XmlPoints;
import hotline.node.points.ListedPlace;
import hotline.node.points.PointList;
import hotline.node.service.imports.EncodingMemory;
import hotline.spreadsheet.points.PointTable;
import hotline.spreadsheet.points.Site;
import hotline.text.BadInput;
import hotline.text.EncodedText;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The usable entries of a file of points. The file must give coordinates, so that it means the same
 * on every line.
 *
 * @param notes how the file was read, and which of its rows were left out
 */
record PointFile(List<ListedPlace> places, Sentence notes) {
  private static final int REASONS_MAX = 10;
  private static final int ROWS_PER_REASON_MAX = 50;
  private static final int NAME_LENGTH_MAX = 30;

  /**
   * Reads a file.
   *
   * @param encoding the encoding that the user names for a file that is not in Unicode
   * @throws BadInput if the encoding must be asked for, or the file has no usable entry
   */
  static PointFile read(
      byte[] bytes, @Nullable String encoding, EncodingMemory memory, Instant now) {
    UnsupportedFormats.rejectByMagicNumber(bytes);
    Optional<String> named =
        Optional.ofNullable(encoding).filter(it -> !it.isBlank()).map(EncodedText::canonicalName);
    EncodedText text = EncodedText.of(bytes).orElse(null);
    if (text == null) {
      return read(bytes, now);
    }
    Optional<String> evident = text.evidentEncoding();
    if (named.isEmpty() && evident.isPresent()) {
      return read(text.toUtf8(evident.get()), now);
    }
    String chosen = named.or(() -> memory.recall(text)).orElseThrow(() -> askForEncoding(text));
    PointFile file = read(text.toUtf8(chosen), now);
    named.ifPresent(answer -> memory.remember(text, answer));
    return new PointFile(
        file.places,
        Sentence.of("import.read-as", chosen, text.preview(chosen)).followedBy(file.notes));
  }

  private static BadInput askForEncoding(EncodedText text) {
    List<Sentence> choices =
        text.choices().stream()
            .map(each -> Sentence.of("import.encoding-choice", each, text.preview(each)))
            .toList();
    return new BadInput("points.ask-encoding", Sentence.join("; ", choices));
  }

  static PointFile read(byte[] unicode, Instant now) {
    PointTable table =
        XmlPoints.read(unicode, PointApi.FILE_ROWS_MAX)
            .map(PointFile::toTable)
            .orElseGet(() -> PointTable.read(unicode));
    List<PointRow> unusable = new ArrayList<>();
    List<Map.Entry<PointRow, ListedPlace>> read = new ArrayList<>();
    for (int i = 0; i < table.rows().size(); i++) {
      PointRow row = table.rows().get(i);
      Site site = table.sites().get(i);
      UnaryOperator<ListedPlace> withSite = it -> it.withSite(site.airfield(), site.elevationFt());
      Optional<ListedPlace> second = underSecondName(row, table, now).map(withSite);
      try {
        read.add(Map.entry(row, withSite.apply(toPlace(row, now))));
      } catch (BadInput e) {
        if (second.isEmpty()) {
          unusable.add(PointRow.unusable(row.line(), row.name(), e.sentence()));
        }
      }
      second.ifPresent(place -> read.add(Map.entry(row, place)));
    }
    Predicate<ListedPlace> isTooFrequent =
        PointList.isTooFrequentIn(read.stream().map(Map.Entry::getValue).toList());
    List<ListedPlace> places = new ArrayList<>();
    for (var each : read) {
      ListedPlace place = each.getValue();
      if (isTooFrequent.test(place)) {
        unusable.add(
            PointRow.unusable(
                each.getKey().line(), place.name(), Sentence.of("points.repeated", place.name())));
      } else {
        places.add(place);
      }
    }
    if (places.isEmpty()) {
      throw new BadInput(Sentence.of("points.empty-file").followedBy(describe(unusable)));
    }
    return new PointFile(places, table.note().followedBy(describe(unusable)));
  }

  private static PointTable toTable(List<XmlPoints.Entry> entries) {
    return new PointTable(
        entries.stream().map(XmlPoints.Entry::row).toList(),
        entries.stream()
            .map(it -> new Site(null, Site.elevationFtOfMetres(it.elevationM())))
            .toList(),
        Map.of(),
        Sentence.EMPTY);
  }

  /** Returns the point of a row under its second name, if it has one that is usable and differs. */
  private static Optional<ListedPlace> underSecondName(
      PointRow row, PointTable table, Instant now) {
    return Optional.ofNullable(table.secondNames().get(row.line()))
        .filter(name -> !name.equalsIgnoreCase(row.name()))
        .map(name -> new PointRow(row.line(), name, row.position(), row.via(), row.fault()))
        .flatMap(named -> Typed.of(() -> toPlace(named, now)).asOptional());
  }

  private static ListedPlace toPlace(PointRow row, Instant now) {
    if (row.fault() != null) {
      throw new BadInput(row.fault());
    }
    if (row.name().isEmpty()) {
      throw new BadInput("points.no-name");
    }
    return row.position() == null
        ? ListedPlace.stretch(row.name(), row.via(), InputReader.at(0), PointSource.FILE, now)
        : ListedPlace.point(row.name(), row.position(), PointSource.FILE, now);
  }

  /** Names the rows that were left out, and gives each kind of reason once. */
  private static Sentence describe(List<PointRow> unusable) {
    if (unusable.isEmpty()) {
      return Sentence.EMPTY;
    }
    Map<String, List<PointRow>> byReason = new LinkedHashMap<>();
    unusable.stream()
        .sorted(Comparator.comparingInt(PointRow::line))
        .forEach(
            row -> byReason.computeIfAbsent(reasonOf(row).key(), _ -> new ArrayList<>()).add(row));
    List<Sentence> parts =
        new ArrayList<>(List.of(Sentence.of("points.left-out", unusable.size())));
    for (List<PointRow> rows : byReason.values().stream().limit(REASONS_MAX).toList()) {
      List<String> named =
          new ArrayList<>(rows.stream().limit(ROWS_PER_REASON_MAX).map(PointFile::nameOf).toList());
      if (rows.size() > named.size()) {
        named.add("… (+" + (rows.size() - named.size()) + ")");
      }
      parts.add(
          Sentence.of(
              rows.size() == 1 ? "points.at-line" : "points.at-lines",
              named,
              reasonOf(rows.getFirst())));
    }
    return Sentence.join(" ", parts);
  }

  private static Sentence reasonOf(PointRow row) {
    return row.fault() == null ? Sentence.EMPTY : row.fault();
  }

  private static String nameOf(PointRow row) {
    String name = row.name().replaceAll("\\p{C}", " ");
    return row.line()
        + (name.isEmpty()
            ? ""
            : " (" + name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX)) + ")");
  }
}
