package hotline.node.service.points;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.input.SortieSetting;
import hotline.api.query.PointApi;
import hotline.api.request.PointRequest;
import hotline.node.base.RequestMemory;
import hotline.node.points.ListedPlace;
import hotline.node.points.PointList;
import hotline.node.points.PointStore;
import hotline.node.service.common.ViewContext;
import hotline.node.service.imports.ImportService;
import hotline.spreadsheet.points.PointTable;
import hotline.spreadsheet.points.Site;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Answers the queries and executes the requests of the party's list. It is thread-safe. */
public final class PointService implements PointApi {

  /** The heap that one byte of a file takes while the file is parsed. */
  private static final long HEAP_BYTES_PER_FILE_BYTE = 8;

  /** An answer is stored with four decimals, so it can lie this far from the chosen place. */
  private static final long ANSWER_ROUNDING_MM = 10_000;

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
    PointList list = store.load();
    List<ListedPlace> found = list.search(find);
    return new PointPage(
        found.size(),
        found.stream().skip(offset).limit(limit).map(PointService::toView).toList(),
        AirfieldMarks.questionIn(list).orElse(null));
  }

  private static ListedPoint toView(ListedPlace each) {
    return new ListedPoint(
        each.name(),
        each.isStretch(),
        each.text(),
        each.source(),
        each.changed(),
        each.airfield(),
        each.elevationFt());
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
            case PointRequest.Save point -> savePoint(point, input, now);
            case PointRequest.Mark mark -> AirfieldMarks.mark(mark, store);
            case PointRequest.SaveStretch(String name, String via) ->
                save(List.of(ListedPlace.stretch(name, via, input, PointSource.TYPED, now)));
            case PointRequest.Remove(String name) -> remove(name);
            case PointRequest.Load load -> load(load, now);
            case PointRequest.Remember answers ->
                imports.moveAnswers(
                    answers.file(),
                    answers.settings(),
                    (given, isSheet) ->
                        isSheet ? rememberChoices(given, now) : save(toPlaces(given, input, now)));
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

  private Sentence savePoint(PointRequest.Save request, InputReader input, Instant now) {
    Integer feet = request.elevation() == null ? null : Site.elevationFtOf(request.elevation());
    if (feet == null && request.elevation() != null) {
      throw new BadInput("points.bad-elevation", ELEVATION_MIN_FT, ELEVATION_MAX_FT);
    }
    ListedPlace typed =
        ListedPlace.point(
            request.name(), input.position(request.position()), PointSource.TYPED, now);
    ListedPlace inherited = store.load().complete(typed);
    ListedPlace point =
        request.airfield() == null && feet == null
            ? inherited
            : typed.withSite(!Boolean.FALSE.equals(request.airfield()), feet);
    store.change(list -> list.with(List.of(point)));
    // An officer who has left the box empty may still expect an airfield.
    boolean isUnexpected =
        !point.servesAsAirfield() && (inherited.servesAsAirfield() || feet != null);
    return Sentence.of("points.saved", point.name(), point.text())
        .followedBy(
            isUnexpected
                ? Sentence.of("points.unmarked", 1)
                : AirfieldMarks.describe(List.of(point)));
  }

  private Sentence save(List<ListedPlace> places) {
    if (!places.isEmpty()) {
      store.change(list -> list.with(places.stream().map(list::complete).toList()));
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

  /**
   * Saves the answers for a sheet, where a name can also mean a town. An answer never replaces a
   * point of the terms or an own point with such a place. If it cannot settle the name for later
   * files, it is removed from {@code answers}, and so stays with this file.
   */
  private Sentence rememberChoices(Map<String, String> answers, Instant now) {
    InputReader input = context.inputReader();
    List<ListedPlace> places = new ArrayList<>();
    List<ListedPlace> given = toPlaces(answers, input, now);
    given.forEach(answer -> toSave(answer, input).ifPresent(places::add));
    Sentence saved = save(places);

    InputReader next = context.inputReader();
    List<String> unsettled =
        given.stream()
            .filter(answer ->
                Typed.of(() -> next.position(answer.name()))
                    .asOptional()
                    .filter(at -> isAt(answer, at))
                    .isEmpty())
            .map(ListedPlace::name)
            .toList();
    answers.keySet().removeIf(setting -> unsettled.contains(SortieSetting.subjectOf(setting)));
    return unsettled.isEmpty()
        ? saved
        : saved.followedBy(Sentence.of("points.unsettled", unsettled));
  }

  /** Returns the entry for an answer. An own point that is chosen keeps its name and position. */
  private Optional<ListedPlace> toSave(ListedPlace answer, InputReader input) {
    List<ListedPlace> listed = context.ownPoints().named(answer.name());
    if (listed.stream().anyMatch(ListedPlace::comesFromSettings)) {
      // An entry would hide the base, also after its setting has been corrected.
      return Optional.empty();
    }
    boolean isAgreed =
        input.points().stream().anyMatch(it -> it.getKey().equalsIgnoreCase(answer.name()));
    boolean isTown =
        input.gazetteer().stream()
            .flatMap(all -> all.find(answer.name()).stream())
            .anyMatch(it -> isAt(answer, it.position()));
    return listed.stream()
        .filter(it -> !it.isStretch() && isAt(answer, it.positions().getFirst()))
        .findFirst()
        .map(it -> it.withOriginOf(answer))
        .or(() -> Optional.of(answer).filter(_ -> !isAgreed && (listed.isEmpty() || !isTown)));
  }

  private static boolean isAt(ListedPlace answer, Position position) {
    return answer.positions().stream()
        .anyMatch(at -> at.distanceMm(position) <= ANSWER_ROUNDING_MM);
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
  private Sentence load(PointRequest.Load request, Instant now) {
    RequestMemory.reserveInTurn(HEAP_BYTES_PER_FILE_BYTE * request.bytes().length);
    PointFile file =
        PointFile.read(request.bytes(), request.encoding(), imports.encodingMemory(), now);
    Boolean answer =
        request.airfields() == null ? null : request.airfields() == PointRequest.AirfieldAnswer.YES;
    List<ListedPlace> places =
        file.places().stream()
            .map(it -> it.airfield() == null ? it.withSite(answer, it.elevationFt()) : it)
            .toList();
    return add(places, Boolean.TRUE.equals(request.replace())).followedBy(file.notes());
  }

  private Sentence add(List<ListedPlace> loaded, boolean replaces) {
    List<String> moved = new ArrayList<>();
    List<ListedPlace> places = new ArrayList<>();
    store.change(list -> {
      for (ListedPlace next : loaded) {
        List<ListedPlace> before = list.named(next.name());
        var same =
            before.stream().filter(it -> it.positions().equals(next.positions())).findFirst();
        ListedPlace whole = list.complete(next);
        places.add(
            same.map(it -> it.withSite(whole.airfield(), whole.elevationFt())).orElse(whole));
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
    Sentence added =
        Sentence.of("points.added", loaded.size()).followedBy(AirfieldMarks.describe(places));
    return moved.isEmpty()
        ? added
        : added.followedBy(
            Sentence.of("points.moved", moved.size(), moved.stream().limit(10).toList()));
  }
}
