package hotline.node.service.points;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedPosition;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.input.SortieSetting;
import hotline.api.query.PointApi;
import hotline.api.request.PointRequest;
import hotline.formats.GpxPoints;
import hotline.node.base.RequestMemory;
import hotline.node.points.ListedPlace;
import hotline.node.points.PointList;
import hotline.node.points.PointStore;
import hotline.node.service.common.ViewContext;
import hotline.node.service.imports.ImportService;
import hotline.spreadsheet.PointTable;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Answers the queries and executes the requests of the party's list. It is thread-safe. */
public final class PointService implements PointApi {

  /** The heap that one byte of a file takes while the file is parsed. */
  private static final long HEAP_BYTES_PER_FILE_BYTE = 8;

  private final ViewContext context;
  private final PointStore store;
  private final ImportService imports;

  /** Creates the service, and loads the list. */
  public PointService(ViewContext context, PointStore store, ImportService imports) {
    this.context = context;
    this.store = store;
    this.imports = imports;
    try {
      var _ = store.load();
    } catch (RefusedException _) {
      // The store has raised a warning, and reads the file again when the list is next opened.
    }
  }

  @Override
  public PointPage listedPoints(String find, int offset, int limit) {
    List<ListedPlace> found = store.load().search(find);
    return new PointPage(
        found.size(), found.stream().skip(offset).limit(limit).map(PointService::toView).toList());
  }

  private static ListedPoint toView(ListedPlace each) {
    return new ListedPoint(
        each.name(), each.isStretch(), each.text(), each.source(), each.changed());
  }

  @Override
  public byte[] exportPoints() {
    return PointTable.write(store.load().search("").stream().map(PointService::toView).toList());
  }

  public Reply submit(PointRequest request) {
    Instant now = context.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    InputReader input = context.inputReader();
    try {
      return Reply.ok(
          switch (request) {
            case PointRequest.Save(String name, String position) ->
                save(
                    List.of(
                        ListedPlace.point(name, input.position(position), PointSource.TYPED, now)));
            case PointRequest.SaveStretch(String name, String via) ->
                save(List.of(ListedPlace.stretch(name, via, input, PointSource.TYPED, now)));
            case PointRequest.Remove(String name) -> remove(name);
            case PointRequest.Load load ->
                load(readFile(load.bytes(), now), Boolean.TRUE.equals(load.replace()));
            case PointRequest.Remember answers ->
                imports.moveAnswers(
                    answers.file(), answers.settings(), given -> save(toPlaces(given, input, now)));
          });
    } catch (BadInput e) {
      return Reply.refused(
          request instanceof PointRequest.Load
              ? RefusalCodes.FILE_MALFORMED
              : RefusalCodes.NOT_UNDERSTOOD,
          e.sentence());
    } catch (RefusedException e) {
      return e.reply();
    }
  }

  private Sentence save(List<ListedPlace> places) {
    if (!places.isEmpty()) {
      store.change(list -> list.with(places));
    }
    return places.size() == 1
        ? Sentence.of("points.saved", places.getFirst().name(), places.getFirst().text())
        : Sentence.of("points.added", places.size());
  }

  private Sentence remove(String name) {
    store.change(list -> {
      if (list.named(name).isEmpty()) {
        throw new BadInput("points.unknown");
      }
      return list.without(name);
    });
    return Sentence.of("points.removed", name);
  }

  private static List<ListedPlace> toPlaces(
      Map<String, String> answers, InputReader input, Instant now) {
    List<ListedPlace> places = new ArrayList<>();
    answers.forEach((setting, value) -> {
      String name = SortieSetting.subjectOf(setting);
      places.add(
          SortieSetting.named(setting).orElseThrow() == SortieSetting.AIRWAY
              ? ListedPlace.stretch(name, value, input, PointSource.REVIEW, now)
              : ListedPlace.point(name, input.position(value), PointSource.REVIEW, now));
    });
    return places;
  }

  /** Adds the entries of a file. Those that the list already has keep their origin and date. */
  private Sentence load(List<ListedPlace> loaded, boolean replaces) {
    List<String> moved = new ArrayList<>();
    store.change(list -> {
      List<ListedPlace> places = new ArrayList<>();
      for (ListedPlace next : loaded) {
        List<ListedPlace> before = list.named(next.name());
        var same =
            before.stream().filter(it -> it.positions().equals(next.positions())).findFirst();
        places.add(same.orElse(next));
        if (same.isEmpty() && !before.isEmpty()) {
          moved.add(next.name());
        }
      }
      PointList kept =
          replaces
              ? PointList.EMPTY.with(
                  list.search("").stream().filter(it -> it.source() != PointSource.FILE).toList())
              : list;
      return kept.with(places);
    });
    Sentence added = Sentence.of("points.added", loaded.size());
    return moved.isEmpty()
        ? added
        : added.followedBy(
            Sentence.of("points.moved", moved.size(), moved.stream().limit(10).toList()));
  }

  /** Reads a file. It must give coordinates, so that it means the same on every line. */
  private static List<ListedPlace> readFile(byte[] bytes, Instant now) {
    RequestMemory.reserveInTurn(HEAP_BYTES_PER_FILE_BYTE * bytes.length);
    List<ListedPlace> places = new ArrayList<>();
    if (GpxPoints.isXml(bytes)) {
      for (GpxPoints.Named each : GpxPoints.read(bytes, POINTS_MAX)) {
        places.add(
            atLine(
                each.line(),
                () -> ListedPlace.point(each.name(), each.position(), PointSource.FILE, now)));
      }
    } else {
      for (PointTable.Row row : PointTable.read(bytes)) {
        places.add(atLine(row.line(), () -> toPlace(row, now)));
      }
    }
    if (places.isEmpty()) {
      throw new BadInput("points.empty-file");
    }
    return places;
  }

  private static ListedPlace toPlace(PointTable.Row row, Instant now) {
    if (row.isStretch()) {
      return ListedPlace.stretch(row.name(), row.text(), InputReader.at(0), PointSource.FILE, now);
    }
    Position position = TypedPosition.position(row.text());
    return ListedPlace.point(row.name(), position, PointSource.FILE, now);
  }

  private static ListedPlace atLine(int line, Supplier<ListedPlace> reader) {
    try {
      return reader.get();
    } catch (BadInput e) {
      throw new BadInput("points.at-line", line, e.sentence());
    }
  }
}
