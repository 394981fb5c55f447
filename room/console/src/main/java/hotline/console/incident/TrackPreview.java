package hotline.console.incident;

import hotline.api.view.casefile.EvidenceViews.TrackReading;
import hotline.console.map.TrackMap;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Template;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the evidence form shows of a chosen file before it is sealed. The file is not stored.
 *
 * @param track the whole track; null if it cannot be drawn
 * @param faults why the incident's page will not draw the file, or not all of it
 */
public record TrackPreview(@Nullable SealedTrack track, int positions, List<Sentence> faults) {
  /** Renders the preview of the form's file, or nothing if that is no track. */
  public static Html render(PageContext page) {
    boolean isTrack = page.request().formField("sort").equals("TRACK");
    return Optional.ofNullable(page.request().upload())
        .flatMap(file -> page.api().casework().readTrack(file, isTrack))
        .<Html>map(each -> Template.of("incident/trackPreview", page, "preview", of(page, each)))
        .orElse(Html.empty());
  }

  private static TrackPreview of(PageContext page, TrackReading reading) {
    List<Sentence> faults = new ArrayList<>();
    Optional.ofNullable(reading.fault()).ifPresent(faults::add);
    Optional<SealedTrack> track =
        SealedTrack.of(page.text("incident.evidence.track").toPlainText(), reading);
    String incident = page.request().formField("incident");
    if (track.isPresent()
        && !incident.isEmpty()
        && page.api()
            .incidents()
            .incident(incident)
            .filter(each -> PartyTracks.partNear(each, track.get()).isEmpty())
            .isPresent()) {
      faults.add(PartyTracks.describeDistant());
    }
    return new TrackPreview(
        track.flatMap(each -> each.retain(_ -> true)).orElse(null),
        reading.points().size(),
        faults);
  }

  /** Returns a map of a track, with a margin so that one that hardly moves has surroundings. */
  public static TrackMap mapOf(PageContext page, SealedTrack track) {
    List<Long> view = new ArrayList<>();
    track.points().forEach(each -> view.addAll(each.latLng()));
    SealedTrack.Point first = track.points().getFirst();
    for (double degrees : new double[] {-0.05, 0.05}) {
      double lat = Math.clamp(first.lat() + degrees, -90, 90);
      view.addAll(new SealedTrack.Point(first.at(), lat, first.lng(), null).latLng());
    }
    return new TrackMap(
        List.of(IncidentPicture.toLine(page, "", page.line().party(), List.of(), track)),
        List.of(),
        view,
        List.of());
  }
}
