package hotline.node.service.plan;

import hotline.alarms.TitleNames;
import hotline.api.query.OutlookApi.NearbyKind;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.FlownFlight;
import hotline.flight.MoveOutlook;
import hotline.flight.MoveOutlook.Gap;
import hotline.flight.MoveOutlook.Traffic;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.disclosure.RecordedNotice;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.details.DetailExchange;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.SigningContext;
import hotline.node.service.notice.UntimelyFlight;
import hotline.node.watch.keepout.KeepOutObstacle;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Collects the traffic for a {@link MoveOutlook} from the record and the private database. It sends
 * nothing. This class is not thread-safe.
 */
final class OutlookSurvey {
  /** Names a flight or a keep-out. */
  record Source(NearbyKind kind, String party, Sentence name) {}

  private final TrafficSurvey.Factory node;
  private final SigningContext context;
  private final MovableFlight flight;
  private final Terms terms;
  private final List<Traffic<Source>> traffic = new ArrayList<>();
  private final List<Gap<Source>> gaps = new ArrayList<>();

  private OutlookSurvey(TrafficSurvey.Factory node, MovableFlight flight, Terms terms) {
    this.node = node;
    this.flight = flight;
    this.terms = terms;
    context = node.context();
  }

  /** Returns the outlook of a flight for the moves after which its surroundings lie in reach. */
  static MoveOutlook<Source> within(
      Extents reach, TrafficSurvey.Factory node, MovableFlight flight, Terms terms) {
    var survey = new OutlookSurvey(node, flight, terms);
    try {
      survey.addOtherParties(reach);
      survey.addOwnFlights(reach);
    } catch (IOException e) {
      throw MovableFlight.diskFailureException(e);
    }
    survey.addHeldAirspace();
    survey.addKeepOuts();
    return new MoveOutlook<>(
        survey.traffic, survey.gaps, terms.minima(), terms.granularity(), flight.readAtUs());
  }

  private void addOtherParties(Extents reach) throws IOException {
    for (Notice each : node.enquiries().findNearbyNotices(reach, terms)) {
      var disclosed = node.store().exchanges().disclosedVolumes(each.versionRef()).values();
      traffic.add(
          new Traffic<>(
              sourceOf(NearbyKind.FLIGHT, each.party(), each.entity()),
              List.copyOf(disclosed),
              true));
      RecordedNotice recorded = DetailExchange.toRecordedNotice(each, flight.readAtUs());
      gaps.add(
          new Gap<>(
              sourceOf(NearbyKind.UNKNOWN_FLIGHT, each.party(), each.entity()),
              recorded.extents(),
              around -> node.enquiries().hasStoredAnswerFor(around, recorded, terms)));
    }
  }

  private void addOwnFlights(Extents reach) throws IOException {
    Map<NoticeRef, Extents> extents = OwnTraffic.extentsByNotice(context);
    Map<NoticeRef, Long> delaysUs = node.flown().delaysUs();
    // A late aircraft flies outside the extents of its notice, and even after their end.
    SortedSet<NoticeRef> near = new TreeSet<>(delaysUs.keySet());
    extents.forEach((ref, each) -> {
      if (each.overlaps(reach, terms.separation().datumMarginFt())) {
        near.add(ref);
      }
    });
    near.removeIf(each -> each.entity().equals(flight.ref().entity()));
    List<ExactVolume> sample = flight.airspace().flown().volumes().subList(0, 1);
    FlownFlight self = node.flown().along(flight.ref().entity(), sample, terms);
    for (NoticeRef ref : near) {
      FlightAirspace airspace = node.store().ownAirspace(ref);
      List<ExactVolume> route =
          FlightDelay.delayed(airspace.flown().volumes(), delaysUs.getOrDefault(ref, 0L));
      Extents lost = route.isEmpty() ? extents.get(ref) : null;
      if (lost != null) {
        addUnknown(context.party(), ref.entity(), lost);
      } else if (!self.isExemptFrom(node.flown().along(ref.entity(), sample, terms))) {
        traffic.add(
            new Traffic<>(
                sourceOf(NearbyKind.FLIGHT, context.party(), ref.entity()), route, false));
      }
    }
  }

  /** Adds the flights that are airborne outside their time, and so may be anywhere on their way. */
  private void addHeldAirspace() {
    for (UntimelyFlight each : UntimelyFlight.findHeld(context)) {
      if (!each.notice().entity().equals(flight.ref().entity())) {
        addUnknown(each.notice().party(), each.notice().entity(), each.heldAirspace());
      }
    }
  }

  private void addUnknown(String party, EntityId entity, Extents extents) {
    gaps.add(new Gap<>(sourceOf(NearbyKind.UNKNOWN_FLIGHT, party, entity), extents, _ -> false));
  }

  private void addKeepOuts() {
    for (KeepOutObstacle each : context.keepOuts().obstacles()) {
      Sentence name = context.keepOuts().nameOf(each.id(), each.party());
      traffic.add(
          new Traffic<>(
              new Source(NearbyKind.KEEP_OUT, each.party(), name),
              each.volumes().stream().map(volume -> new ExactVolume(volume, null)).toList(),
              false));
    }
  }

  private Source sourceOf(NearbyKind kind, String party, EntityId entity) {
    String reference = NoticeText.shortReference(entity);
    String name =
        party.equals(context.party())
            ? node.store().label(entity).orElse(reference)
            : TitleNames.flightOf(party, reference);
    return new Source(kind, party, Sentence.verbatim(name));
  }
}
