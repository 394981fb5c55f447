package hotline.demo.chapter;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.IncidentRequest;
import hotline.api.view.ConflictState;
import hotline.api.view.FlightViews;
import hotline.api.view.Views;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.DisclosureCheck;
import hotline.api.view.casefile.SealedSort;
import hotline.casebook.guide.Caption;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.DemoSky;
import hotline.line.body.Kind;
import hotline.line.commitment.ExactVolume;
import hotline.traffic.RecordedTrack;
import hotline.traffic.TrackPoint;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The chapter in which North opens an incident about a near pass and discloses one of its exact
 * volumes. Each party then hands over its tracks of both aircraft.
 */
public final class IncidentChapter implements Chapter {
  /** The simulated errors of South's radar: 0.4 NM to the north, and a clock that is 7 s slow. */
  private static final long SOUTH_BIAS_NANODEGREES = 6_660_000;

  private static final long SOUTH_CLOCK_ERROR_US = -7_000_000;

  private final DemoIncident demoIncident;
  private final DemoSky sky;
  private Optional<Views.Entry> commitmentEntry = Optional.empty();
  private @Nullable Reply replyToChangedCopy;
  private final List<String> trackDisclosureIds = new ArrayList<>();

  public IncidentChapter(DemoIncident demoIncident, DemoSky sky) {
    this.sky = sky;
    this.demoIncident = demoIncident;
  }

  @Override
  public String title() {
    return "An incident: North discloses what it committed to";
  }

  @Override
  public void perform(DemoContext demo) {
    NearPass pass = NearPassScene.play(demo, sky);
    demo.narrate(
        "%s and %s pass %s apart at %s."
            .formatted(
                pass.northReference(),
                pass.southReference(),
                pass.describeDistance(),
                QuantityText.formatTime(pass.closestApproachTime())));
    openIncident(demo, pass);
    discloseVolume(demo, pass);
    handOverNorthsTracks(demo, pass);
    handOverSouthsTracks(demo, pass);
    Housekeeping.endFlight(demo.north(), pass.north().entity());
    Housekeeping.endFlight(demo.south(), pass.south().entity());
    demo.show(
        demoIncident
            .showingInBothRooms(
                Caption.of(
                    "They pass %s apart. North opens an incident."
                        .formatted(pass.describeDistance()),
                    "Both sides see each other's tracks, and the distance according to North and to South."
                        + " South's simulated radar is 0.4 NM off and 7 s slow. The page says so, and blames nobody."))
            .pointingAt(DemoNames.SOUTH, "#incident-head", "according to North"));
  }

  private void openIncident(DemoContext demo, NearPass pass) {
    IncidentRequest.Open request =
        new IncidentRequest.Open(
            "Near pass of %s and %s".formatted(pass.northReference(), pass.southReference()),
            pass.lossStartTime().toString(),
            pass.eventEndTime().toString(),
            pass.formatPosition(),
            null,
            null,
            "They passed %s apart at %s. Both sides had been told."
                .formatted(
                    pass.describeDistance(), QuantityText.formatTime(pass.closestApproachTime())),
            List.of(
                pass.northReference(),
                pass.southReference(),
                Objects.requireNonNull(pass.conflict().messageId())));
    String id = demo.north().submitAndGetId("open an incident", request);
    CaseViews.Incident incidentView = demo.south().awaitIncident("the incident", id, any -> true);
    demoIncident.recordOpening(pass, incidentView.reference());
    demo.narrate("North opens incident " + incidentView.reference() + ". South's officer sees:");
    Table table = new Table("event", "entered", "where", "about");
    table.addRow(
        QuantityText.formatTime(incidentView.from())
            + " to "
            + QuantityText.formatTime(incidentView.to()),
        QuantityText.formatTime(incidentView.by().said()),
        Optional.ofNullable(incidentView.place())
            .map(at -> at.text().toString())
            .orElse(QuantityText.MISSING_VALUE),
        pass.northReference() + ", " + pass.southReference());
    demo.printTable(table);
  }

  /** Discloses the volume of North's notice that contained its flight at the closest point. */
  private void discloseVolume(DemoContext demo, NearPass pass) {
    FlightViews.Notice notice =
        demo.north().client().notices().notice(pass.north().entity()).orElseThrow();
    int volumeIndex = volumeIndexAtClosestPoint(pass);
    FlightViews.Volume exact =
        notice.volumes().stream()
            .filter(each -> each.item() == volumeIndex)
            .findFirst()
            .orElseThrow();
    IncidentRequest.Disclose request =
        new IncidentRequest.Disclose(
            demoIncident.reference(),
            notice.reference(),
            (long) notice.version(),
            volumeIndex,
            null);
    String id = demo.north().submitAndGetId("disclose a volume", request);
    demoIncident.recordVolumeDisclosure(id);
    CaseViews.Exhibit exhibit = demoIncident.awaitExhibit(demo.south(), id);
    Views.Entry entry = declaringEntry(demo.south(), notice);
    commitmentEntry = Optional.of(entry);
    demo.narrate(
        "North discloses one of the %s volumes of %s: %s, %s to %s."
            .formatted(
                notice.volumes().size(),
                notice.reference(),
                exact.band().text(),
                QuantityText.formatTime(exact.start()),
                QuantityText.formatTime(exact.end())));
    boolean same = exhibit.holds() == DisclosureCheck.HOLDS;
    demo.narrate(
        "South's node: "
            + (same
                ? "it matches what North committed to in entry "
                    + entry.index()
                    + " at "
                    + QuantityText.formatTime(exhibit.sealedAt())
                    + "."
                : QuantityText.toLowerCaseWords(String.valueOf(exhibit.holds()))
                    + ": "
                    + exhibit.why()),
        same ? Tone.GOOD : Tone.BAD);
  }

  /** Returns the index of the volume that contained North's flight at the closest point. */
  private static int volumeIndexAtClosestPoint(NearPass pass) {
    List<ExactVolume> volumes = NoticesChapter.toVolumes(pass.northTrack());
    return IntStream.range(0, volumes.size())
        .filter(i ->
            Objects.requireNonNull(volumes.get(i).path()).at(pass.loss().closestUs()).isPresent())
        .findFirst()
        .orElseThrow();
  }

  private static Views.Entry entryOf(DemoParty side, String id) {
    return WholeRecord.readAllEntries(side).stream()
        .filter(each -> each.id().equals(id))
        .findFirst()
        .orElseThrow(
            () -> new DemoException("%s has no entry %s.".formatted(side.displayName(), id)));
  }

  /** Returns the entry in a side's record that declares the current version of a notice. */
  private static Views.Entry declaringEntry(DemoParty side, FlightViews.Notice notice) {
    return WholeRecord.readAllEntries(side).stream()
        .filter(each -> each.kind().equals(Kind.NOTICE.displayName()))
        .filter(each -> each.party().equals(notice.party()))
        .filter(each -> each.signed().equals(notice.delivery().sent()))
        .findFirst()
        .orElseThrow(() ->
            new DemoException("%s has no %s.".formatted(side.displayName(), notice.reference())));
  }

  /**
   * Has a party seal a track and send it over the line, and returns the id of the disclosure once
   * the receiver has the file.
   */
  private String handOver(
      DemoParty from, DemoParty to, String flightReference, RecordedTrack track) {
    byte[] file = TrackFile.toCsv(track);
    String incident = demoIncident.reference();
    IncidentRequest.Seal seal =
        new IncidentRequest.Seal(
            SealedSort.TRACK,
            "the track of " + flightReference,
            TrackFile.sha256Hex(file),
            file.length,
            formatInstant(track.startUs()),
            formatInstant(track.endUs()),
            incident);
    String sealed = from.submitAndGetId("seal a track", seal);
    from.submitOrFail("store a track", new IncidentRequest.KeepSealed(file));
    demoIncident.awaitExhibit(from, sealed);
    String id =
        from.submitAndGetId(
            "hand over a track",
            new IncidentRequest.HandOver(
                incident, List.of(sealed), to.displayName().toLowerCase(Locale.ROOT)));
    to.awaitIncident(
        "the track",
        incident,
        each ->
            each.exhibits().stream()
                .anyMatch(one -> one.by().id().equals(id) && one.holds() == DisclosureCheck.HOLDS));
    demoIncident.awaitExhibit(from, id);
    trackDisclosureIds.add(id);
    return id;
  }

  private void handOverNorthsTracks(DemoContext demo, NearPass pass) {
    RecordedTrack track = pass.flownTrackOf(pass.north());
    byte[] file = TrackFile.toCsv(track);
    demoIncident.recordTrackDisclosure(
        handOver(demo.north(), demo.south(), pass.northReference(), track), file);
    handOver(demo.north(), demo.south(), pass.southReference(), pass.flownTrackOf(pass.south()));
    demo.narrate(
        "North seals its tracks of both aircraft. The first has %s bytes; the record contains only its SHA-256 %s."
            .formatted(
                QuantityText.formatCount(file.length),
                QuantityText.shortId(TrackFile.sha256Hex(file))));

    byte[] changed = file.clone();
    changed[TrackFile.digitOffset(changed)] ^= 1;
    Reply other = demo.south().client().submit(new IncidentRequest.KeepSealed(changed));
    replyToChangedCopy = other;
    demo.narrate(
        "North hands them over on the line. South's node: they are the ones that were sealed."
            + (other.done() ? "" : " A copy with one changed digit is refused."),
        Tone.GOOD);
  }

  private void handOverSouthsTracks(DemoContext demo, NearPass pass) {
    handOver(
        demo.south(),
        demo.north(),
        pass.northReference(),
        seenBySouth(pass.flownTrackOf(pass.north())));
    handOver(
        demo.south(),
        demo.north(),
        pass.southReference(),
        seenBySouth(pass.flownTrackOf(pass.south())));
    demo.narrate(
        "South does the same. Its simulated radar is 0.4 NM off, and its clock is 7 s slow.");
  }

  private static RecordedTrack seenBySouth(RecordedTrack track) {
    return new RecordedTrack(
        track.aircraft(),
        track.callsign(),
        track.points().stream()
            .map(each ->
                new TrackPoint(
                    each.timeUs() + SOUTH_CLOCK_ERROR_US,
                    each.latNanodegrees() + SOUTH_BIAS_NANODEGREES,
                    each.lngNanodegrees(),
                    each.heightFt()))
            .toList());
  }

  private static String formatInstant(long us) {
    return Instant.EPOCH.plus(us, ChronoUnit.MICROS).toString();
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    NearPass pass = demoIncident.nearPass();
    boolean sameAtBoth = true;
    boolean volumeHolds = true;
    boolean tracksHold = true;
    for (DemoParty side : demo.parties()) {
      CaseViews.Incident incidentView = demoIncident.viewAt(side);
      sameAtBoth &=
          incidentView.from().equals(pass.lossStartTime())
              && incidentView.to().equals(pass.eventEndTime())
              && incidentView.to().isBefore(incidentView.by().said())
              && incidentView.by().party().equals(DemoNames.NORTH)
              && incidentView.by().said().equals(entryOf(side, incidentView.by().id()).signed())
              && isAtTrackPoint(incidentView.place(), pass.northPointAtClosest())
              && refersToBothNotices(incidentView, pass);
      volumeHolds &=
          isExpectedVolume(
              DemoIncident.findExhibit(incidentView, demoIncident.volumeDisclosureId()), pass);
      for (String id : trackDisclosureIds) {
        tracksHold &= DemoIncident.findExhibit(incidentView, id).holds() == DisclosureCheck.HOLDS;
      }
    }
    checks.recordCheck(
        pass.isDistanceConfirmed(),
        "an independent measurement along the ellipsoid confirms the distance: "
            + pass.describeDistance()
            + " apart");
    checks.recordCheck(
        sameAtBoth && pass.conflict().state() == ConflictState.UNABLE,
        "both nodes show the incident with its event before its entry, and the conflict as"
            + " UNABLE");
    checks.recordCheck(
        volumeHolds,
        "both nodes show the volume that the flight was in, as committed in entry "
            + commitmentEntry.map(Views.Entry::index).orElse(-1L));
    checks.recordCheck(
        tracksHold
            && replyToChangedCopy != null
            && replyToChangedCopy.code().equals(RefusalCodes.NOT_SEALED),
        "both nodes confirm that the tracks are the sealed ones, and a changed copy is refused");
  }

  private static boolean isAtTrackPoint(FlightViews.@Nullable Place place, TrackPoint point) {
    return place != null
        && place.latNanodegrees() == point.latNanodegrees()
        && place.lngNanodegrees() == point.lngNanodegrees();
  }

  /** Returns whether the first two references of an incident are the two notices. */
  private static boolean refersToBothNotices(CaseViews.Incident incidentView, NearPass pass) {
    List<String> both = List.of(pass.northReference(), pass.southReference());
    return incidentView.refers().stream().limit(2).toList().equals(both);
  }

  /**
   * Returns whether a disclosed volume is the one that contained the flight, and was committed to
   * when the notice was signed.
   */
  private boolean isExpectedVolume(CaseViews.Exhibit exhibit, NearPass pass) {
    return exhibit.volume() != null
        && exhibit.volume().item() == volumeIndexAtClosestPoint(pass)
        && exhibit.holds() == DisclosureCheck.HOLDS
        && commitmentEntry
            .map(Views.Entry::signed)
            .filter(at -> at.equals(exhibit.sealedAt()))
            .isPresent();
  }
}
