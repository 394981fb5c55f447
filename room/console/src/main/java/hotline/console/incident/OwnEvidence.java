package hotline.console.incident;

import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.EvidenceViews;
import hotline.api.view.casefile.EvidenceViews.EvidenceTransfer;
import hotline.api.view.casefile.ExhibitSort;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A file that this party has sealed in an incident, with its transfers to the other parties. */
public record OwnEvidence(
    CaseViews.Exhibit exhibit, Html name, boolean isDrawn, List<EvidenceTransfer> transfers) {
  /** Returns this party's sealed files. */
  public static List<OwnEvidence> listFor(
      PageContext page,
      CaseViews.Incident incident,
      IncidentPicture picture,
      List<EvidenceTransfer> transfers) {
    List<OwnEvidence> all = new ArrayList<>();
    for (CaseViews.Exhibit each : incident.exhibits()) {
      if (each.by().own() && each.sort() == ExhibitSort.EVIDENCE) {
        String label = IncidentTimeline.exhibitLabel(incident.exhibits(), each);
        Optional<SealedTrack> track =
            picture.parties().stream()
                .flatMap(party -> party.tracks().stream())
                .filter(one -> one.label().equals(label))
                .findFirst();
        all.add(
            new OwnEvidence(
                each,
                Html.concat(
                    Format.isolateValue(label),
                    Html.text(" "),
                    track
                        .map(one -> page.text("transfer.track", Format.isolateValue(one.name())))
                        .orElseGet(() -> Format.userText(each.what()))),
                track.isPresent(),
                transfers.stream()
                    .filter(one -> one.digest().equals(each.digest()) && !one.incoming())
                    .toList()));
      }
    }
    return all;
  }

  /**
   * Returns the labels of the files that the bundle leaves out because they were not handed over.
   */
  public static String withheldLabels(PageContext page, CaseViews.Incident incident) {
    Set<String> ids =
        page.api().casework().withheldFiles(incident.reference()).stream()
            .flatMap(each -> each.files().stream())
            .map(EvidenceViews.WithheldFile::id)
            .collect(Collectors.toSet());
    return incident.exhibits().stream()
        .filter(each -> ids.contains(each.by().id()))
        .map(each -> IncidentTimeline.exhibitLabel(incident.exhibits(), each))
        .collect(Collectors.joining(", "));
  }

  public boolean isTooLarge() {
    return Objects.requireNonNullElse(exhibit.bytes(), 0L) > EvidenceViews.TRANSFER_BYTES_MAX;
  }
}
