package hotline.node.service.message;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import hotline.api.input.Distances;
import hotline.api.view.KeepOutViews.KeepOutArea;
import hotline.api.view.KeepOutViews.KeepOutLabel;
import hotline.api.view.KeepOutViews.KeepOutShape;
import hotline.api.view.MessagingViews;
import hotline.line.message.KeepOutText;
import hotline.line.message.MessageMeaning;
import hotline.node.base.Micros;
import hotline.node.service.common.PlaceText;
import hotline.node.service.common.ViewContext;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the messages that carry a keep-out, and describes what they state. */
public final class KeepOutMessages {

  private final MessageViews views;

  public KeepOutMessages(MessageViews views) {
    this.views = views;
  }

  /**
   * Returns the keep-outs of the node's mode that this party has sent or received, and that are
   * neither lifted nor replaced, oldest first.
   */
  public List<MessageStatus> inEffect() {
    return views.urgent.keepOutsInEffect();
  }

  public KeepOutLabels labels() {
    return views.keepOutLabels;
  }

  /** Finds a keep-out, even if it has been lifted or replaced. */
  public Optional<MessageStatus> find(String id) {
    return ViewContext.parseStatementId(id)
        .flatMap(views::find)
        .filter(each -> StandingStops.keepOutOf(each).isPresent());
  }

  public List<MessagingViews.Message> toViews(List<MessageStatus> messages) {
    return views.urgent.toViews(messages);
  }

  /** Returns the view of what a keep-out states. */
  public static KeepOutArea describe(MessageMeaning.KeepOut keepOut, KeepOutLabel label) {
    var area = keepOut.area();
    List<Position> points = area.points();
    KeepOutShape shape =
        area.isPolygon()
            ? KeepOutShape.POLYGON
            : area.isCircle() ? KeepOutShape.CIRCLE : KeepOutShape.CORRIDOR;
    Sentence positions =
        Sentence.join(" – ", points.stream().map(KeepOutMessages::formatExactly).toList());
    Sentence where =
        switch (shape) {
          case CIRCLE -> Sentence.of("keep-out.circle", formatRadius(area.radiusMm()), positions);
          case CORRIDOR ->
              Sentence.of("keep-out.corridor", formatRadius(area.radiusMm()), positions);
          case POLYGON -> Sentence.of("keep-out.polygon", positions);
        };
    String levels =
        KeepOutText.formatFloor(area.heights()) + "–" + KeepOutText.formatCeiling(area.heights());
    Instant start = Micros.toInstant(area.times().startUs());
    Instant end = area.hasEnd() ? Micros.toInstant(area.times().endUs()) : null;
    return new KeepOutArea(
        shape,
        flatten(points),
        area.isPolygon() ? null : area.radiusMm(),
        PlaceText.describeBand(area.heights()),
        start,
        end,
        keepOut.replaces().map(StatementId::toString).orElse(null),
        end == null
            ? Sentence.of("keep-out.area.open", where, levels, start)
            : Sentence.of("keep-out.area", where, levels, start, end),
        label);
  }

  /** Returns alternating latitudes and longitudes. */
  public static List<Long> flatten(List<Position> points) {
    return points.stream()
        .flatMap(each -> Stream.of(each.latNanodegrees(), each.lngNanodegrees()))
        .toList();
  }

  /** Uses degrees and minutes only if they are exact, because a reader may type them back. */
  private static String formatExactly(Position point) {
    String readable = TypedPosition.readable(point);
    return TypedPosition.read(readable).asOptional().equals(Optional.of(point))
        ? readable
        : KeepOutText.formatPoint(point);
  }

  /**
   * Keeps the released wording where it is exact. Its rounding could otherwise understate the
   * radius.
   */
  private static String formatRadius(long mm) {
    return mm % (TypedDistance.NAUTICAL_MILE_MM / 10) == 0
        ? Distances.formatSeparation(mm)
        : KeepOutText.formatRadius(mm);
  }
}
