package hotline.node.service.imports;

import hotline.airspace.Circle;
import hotline.airspace.Position;
import hotline.api.input.SortieSetting;
import hotline.api.query.ImportApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredFlight;
import hotline.flight.Tolerances;
import hotline.formats.AtsMessage;
import hotline.formats.GpxPath;
import hotline.formats.RouteFile;
import hotline.node.points.PointList;
import hotline.spreadsheet.ListedSortie;
import hotline.spreadsheet.ListedSortie.Action;
import hotline.spreadsheet.NominalBand;
import hotline.spreadsheet.SortieReview.SortieList;
import hotline.spreadsheet.SpreadsheetReview;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts the messages or paths of a file into sorties. Each is written in the notation that an
 * officer would type, and is then read like any other sortie.
 */
final class RouteFileConverter {
  private final SpreadsheetReview.Environment line;
  private final PointList points;
  private final SortieAnswers answers;
  private final List<ListedSortie> items = new ArrayList<>();

  private RouteFileConverter(
      SortieAnswers answers, PointList points, SpreadsheetReview.Environment line) {
    this.line = line;
    this.points = points;
    this.answers = answers;
  }

  static SortieList convert(
      RouteFile file,
      Map<String, String> settings,
      Tolerances defaults,
      PointList points,
      SpreadsheetReview.Environment line) {
    var converter = new RouteFileConverter(new SortieAnswers(settings, defaults), points, line);
    file.messages().forEach(converter::addMessage);
    file.paths().forEach(each -> converter.addPath(each, file));
    return new SortieList(
        formatOf(file),
        List.copyOf(converter.items),
        converter.answers.offeredSettings(),
        converter.answers.questions(),
        file.notes(),
        ImportApi.ImportQuery.isBroad(settings));
  }

  static String formatOf(RouteFile file) {
    return file.isGpx() ? SortieSetting.GPX_FORMAT : SortieSetting.FLIGHT_PLAN_FORMAT;
  }

  private void addMessage(AtsMessage message) {
    var draft = new SortieDraft();
    draft.label = message.callSign();
    draft.concerns = message.concerns();
    Optional.ofNullable(message.error()).ifPresent(draft.faults::add);
    if (message.plan() != null) {
      var converter = new FlightPlanConverter(message, answers, points, line.input(), draft);
      addSortie(message.line(), message.type(), draft, converter::convert, message.mentionsBroad());
      return;
    }
    draft.subject =
        new ListedSortie.Subject(
            message.departure(), message.destination(), message.day(), message.offBlocks());
    Action action = message.type().equals("CNL") ? Action.CANCEL : Action.DELAY;
    add(message.line(), message.type(), action, draft, null);
  }

  private void addPath(GpxPath path, RouteFile file) {
    var draft = new SortieDraft();
    if (path.error() != null) {
      draft.faults.add(path.error());
      add(path.line(), path.element(), Action.DECLARE, draft, null);
      return;
    }
    if (file.paths().size() > 1) {
      draft.warnings.add(Sentence.of("gpx.several"));
    }
    var converter = new GpxConverter(path, answers, line.input(), draft);
    addSortie(path.line(), path.element(), draft, converter::convert, file.mentionsBroad());
  }

  private void addSortie(
      int lineNumber, String type, SortieDraft draft, Runnable converter, boolean mentionsBroad) {
    List<String> categories = line.categories();
    Optional<String> category =
        categories.size() == 1
            ? Optional.of(categories.getFirst())
            : answers.ask(SortieSetting.CATEGORY_DEFAULT, "", categories);
    ListedSortie.Plan plan = null;
    try {
      converter.run();
      if (draft.faults.isEmpty() && category.isEmpty()) {
        draft.refuse("filed.unanswered");
      } else if (draft.faults.isEmpty()) {
        plan =
            new ListedSortie.Plan(
                readSortie(draft),
                category.orElseThrow(),
                draft.members,
                mentionsBroad,
                List.copyOf(draft.warnings),
                List.copyOf(draft.notes));
      }
    } catch (BadInput e) {
      draft.faults.add(e.sentence());
    }
    add(lineNumber, type, Action.DECLARE, draft, plan);
  }

  private EnteredFlight readSortie(SortieDraft draft) {
    EnteredFlight sortie =
        line.sorties()
            .apply(
                new NoticeRequest.Route(
                    List.of(draft.text), null, null, null, draft.takeOff.toString(), null, null));
    var origin = new Position(sortie.routeLatLng().get(0), sortie.routeLatLng().get(1));
    line.distanceWarning().apply(new Circle(origin, 1)).ifPresent(draft.notes::add);
    draft.warnings.addAll(NominalBand.warnOfLegsBelowTheirBase(sortie, line.input()));
    return sortie;
  }

  private void add(
      int lineNumber,
      String type,
      Action action,
      SortieDraft draft,
      ListedSortie.@Nullable Plan plan) {
    String cell = type + " " + (items.size() + 1);
    items.add(
        new ListedSortie(
            lineNumber,
            cell,
            action,
            draft.label,
            draft.subject,
            plan,
            List.copyOf(draft.faults),
            draft.concerns,
            answers.takeHasAsked(),
            draft.questions.stream().distinct().toList()));
  }
}
