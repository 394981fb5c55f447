package hotline.node.service.traffic;

import hotline.airspace.typed.EarthSurface;
import hotline.line.terms.Terms;
import hotline.node.watch.WatchContext;
import hotline.node.watch.feed.LiveTraffic;
import hotline.safetynet.boundary.ManoeuvreCrossings;
import hotline.safetynet.picture.TermsMinima;
import hotline.text.BadInput;
import hotline.traffic.watch.Advice;
import hotline.traffic.watch.Surroundings;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Gives the advice access to this node's terrain, the other parties' notices and the agreed lines.
 */
public final class NodeSurroundings implements Surroundings {
  private static final double MM_PER_FOOT = 304.8;

  private final WatchContext context;
  private final LiveTraffic traffic;
  private final ManoeuvreNoticeFinder noticeFinder;
  private final ManoeuvreCrossings crossings;

  public NodeSurroundings(WatchContext context, LiveTraffic traffic) {
    this(context, traffic, new ManoeuvreNoticeFinder(context));
  }

  NodeSurroundings(WatchContext context, LiveTraffic traffic, ManoeuvreNoticeFinder noticeFinder) {
    this.context = context;
    this.traffic = traffic;
    this.noticeFinder = noticeFinder;
    crossings = new ManoeuvreCrossings(context.party());
  }

  @Override
  public double highestGroundFt(Advice.Point from, Advice.Point to) {
    if (context.config().terrain().folder() == null
        || Math.min(from.heightFt(), to.heightFt()) > ABOVE_ALL_TERRAIN_FT) {
      return Double.NaN;
    }
    try {
      EarthSurface.Ground ground =
          context.surface().ground(ManoeuvreNoticeFinder.circleAroundLeg(from, to));
      return (ground.highestMm() + ground.marginMm()) / MM_PER_FOOT;
    } catch (BadInput _) {
      return Double.NaN;
    }
  }

  @Override
  public double estimateHighestGroundFt(Advice.Point from, Advice.Point to) {
    OptionalLong mm =
        context.surface().estimateHighestGroundMm(ManoeuvreNoticeFinder.circleAroundLeg(from, to));
    return mm.isPresent() ? mm.getAsLong() / MM_PER_FOOT : Double.NaN;
  }

  @Override
  public boolean entersProtectedAirspace(Advice manoeuvre) {
    ManoeuvreNoticeFinder.EnteredNotices found = findEntered(manoeuvre);
    return !found.keepOuts().isEmpty()
        || Stream.concat(found.notices().stream(), found.possible().stream())
            .anyMatch(name -> !name.startsWith(context.party() + " "));
  }

  @Override
  public List<String> crossedLines(Advice manoeuvre) {
    return crossings.find(
        manoeuvre,
        context.terms().map(Terms::agreedLines).orElse(List.of()),
        traffic.picture(),
        TermsMinima.datumMarginFt(context.terms()));
  }

  @Override
  public boolean entersKeepOut(Advice manoeuvre) {
    return !findEntered(manoeuvre).keepOuts().isEmpty();
  }

  private ManoeuvreNoticeFinder.EnteredNotices findEntered(Advice manoeuvre) {
    return noticeFinder.findEnteredNotices(
        manoeuvre, traffic.picture().scene().isGeometricOnly(manoeuvre.aircraft()));
  }
}
