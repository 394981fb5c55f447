package hotline.bench.outcome;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.line.planning.KnownVolumes;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.record.merkle.Hash;
import hotline.record.statement.Mode;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.area.AgreedLineAreas;
import hotline.safetynet.area.CorridorSource;
import hotline.safetynet.area.DeclaredArea;
import hotline.safetynet.area.DeclaredCorridor;
import hotline.safetynet.danger.AreaTitle;
import hotline.safetynet.flight.AircraftIdentifiers;
import hotline.safetynet.flight.DeclaredPlans;
import hotline.safetynet.flight.IdentifiedFlight;
import hotline.safetynet.flight.OwnNotice;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.area.ProtectedArea;
import hotline.traffic.watch.AircraftState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Gives one party's safety net what its node would know of the declared flights. These are its own
 * routes, the extents of the other party's flights, and the volumes of those that conflict with its
 * own. A flight is active during its extents, and until its aircraft has flown.
 */
final class DeclaredFlights implements CorridorSource {
  private static final long BUFFER_US = TermsDefaults.SEPARATION.bufferTimeUs();
  private static final long MARGIN_FT = TermsDefaults.SEPARATION.datumMarginFt();

  /** A declared flight, with the volumes that this party's node knows of it. */
  private record Flight(
      StudiedFlight sortie,
      boolean isOwn,
      Extents extents,
      OwnNotice plan,
      List<ExactVolume> known) {
    boolean isActive(long nowS) {
      return Math.min(extents.times().startUs() / 1_000_000, sortie.flown().startS) <= nowS
          && nowS < Math.max(extents.times().endUs() / 1_000_000, sortie.flown().endS());
    }
  }

  private final List<Flight> flights = new ArrayList<>();
  private final String party;
  private final Terms terms;
  private List<Flight> active = List.of();
  private List<DeclaredArea> ownAreas = List.of();

  DeclaredFlights(String party, List<StudiedFlight> sorties, Terms terms) {
    this.party = party;
    this.terms = terms;
    List<StudiedFlight> declared = sorties.stream().filter(StudiedFlight::isDeclared).toList();
    KnownVolumes own =
        DayFlights.volumesOf(declared.stream().filter(each -> each.party().equals(party)).toList());
    for (StudiedFlight each : declared) {
      boolean isOwn = each.party().equals(party);
      List<ExactVolume> disclosed = each.airspace().declared();
      List<ExactVolume> known =
          isOwn
              ? each.airspace().flown().volumes()
              : own.conflictsWith(disclosed) ? disclosed : List.of();
      Extents extents = Extents.enclosing(each.airspace().declared(), TermsDefaults.GRANULARITY);
      var notice =
          new Notice(
              each.ref().entity(),
              each.party(),
              1,
              NoticeState.ACTIVATED,
              Mode.LIVE,
              "transit",
              extents.list(),
              Hash.of(new byte[Hash.LENGTH]),
              1,
              null,
              List.of(),
              0,
              0,
              0,
              List.of());
      var aircraft = new AircraftIdentifiers(null, each.address(), null, null);
      flights.add(
          new Flight(
              each,
              isOwn,
              extents,
              OwnNotice.of(notice, aircraft, each.airspace(), List.of(), BUFFER_US),
              known));
    }
  }

  DeclaredPlans plansAt(long nowS) {
    active = flights.stream().filter(each -> each.isActive(nowS)).toList();
    return new DeclaredPlans(
        active.stream().filter(Flight::isOwn).map(Flight::plan).toList(),
        List.of(),
        Optional.of(terms),
        party);
  }

  /** Marks the strangers that are in the other party's extents. */
  void markStrangers(SafetyNet net) {
    TrafficPicture picture = net.picture();
    for (AircraftState aircraft :
        active.isEmpty() ? List.<AircraftState>of() : picture.scene().states()) {
      if (!picture.isOwn(aircraft.id()) && !net.foreignAircraft().isMarked(aircraft.id())) {
        long feet = Math.round(aircraft.pressureFt());
        var place =
            new Volume(
                new Circle(Position.ofDegrees(aircraft.latDegrees(), aircraft.lngDegrees()), 1_000),
                new HeightBand(Datum.STANDARD_PRESSURE, feet - 1, feet + 1),
                new TimeInterval(picture.utcUs(), picture.utcUs() + 1));
        active.stream()
            .filter(each ->
                !each.isOwn && each.extents.intersects(new ExactVolume(place, null), MARGIN_FT))
            .findFirst()
            .ifPresent(each ->
                net.foreignAircraft().markDeclared(aircraft.id(), each.plan.notice().party()));
      }
    }
  }

  /** Runs the area proximity warning. */
  void checkAreas(SafetyNet net) {
    List<IdentifiedFlight> own = net.picture().flights().identified().get();
    List<DeclaredArea> areas = new ArrayList<>();
    for (IdentifiedFlight each : own) {
      Notice notice = each.notice();
      var area =
          new ProtectedArea(
              notice.entity().hex(), true, each.volumes(), List.of(), each.tracks(), true);
      areas.add(new DeclaredArea(notice, titleOf(notice), area));
    }
    ownAreas = List.copyOf(areas);
    for (Flight each : active.stream().filter(flight -> !flight.isOwn).toList()) {
      Notice notice = each.plan.notice();
      List<Volume> volumes = each.known.stream().map(ExactVolume::volume).toList();
      var area =
          new ProtectedArea(
              notice.entity().hex(), false, volumes, notice.extents(), Set.of(), true);
      areas.add(new DeclaredArea(notice, titleOf(notice), area));
    }
    var noLines = new AgreedLineAreas.Watch("", List.of(), DeclaredFlights::titleOf, _ -> false);
    var _ = net.areaCheck().update(net.picture(), own, areas, noLines, this, MARGIN_FT, false);
  }

  /** Returns the areas of this party's flights, as of the last {@link #checkAreas}. */
  List<DeclaredArea> ownAreas() {
    return ownAreas;
  }

  private static AreaTitle titleOf(Notice notice) {
    return new AreaTitle(
        notice.entity().hex(), notice.party(), notice.category(), null, 0, null, false);
  }

  @Override
  public DeclaredCorridor corridorOf(NoticeRef flight, boolean isOwn) {
    return new DeclaredCorridor(
        active.stream()
            .filter(each -> each.sortie.ref().equals(flight))
            .flatMap(each -> each.known.stream())
            .toList(),
        BUFFER_US);
  }

  @Override
  public Map<NoticeRef, Boolean> flightsInMarginConflicts() {
    return Map.of();
  }
}
