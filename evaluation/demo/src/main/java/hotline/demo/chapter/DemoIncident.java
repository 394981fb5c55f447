package hotline.demo.chapter;

import hotline.api.view.casefile.CaseViews;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import java.util.Optional;

/** The state of the demo's incident, which several chapters share. */
public final class DemoIncident {
  private Optional<NearPass> nearPass = Optional.empty();
  private String incidentReference = "";
  private String volumeDisclosureId = "";
  private String trackDisclosureId = "";
  private byte[] trackFile = {};

  /** Returns the near miss that is being investigated. */
  NearPass nearPass() {
    return nearPass.orElseThrow();
  }

  /** Returns the incident's reference, which is the same at both nodes. It is empty at first. */
  String reference() {
    return incidentReference;
  }

  /** Returns a copy of a caption that opens the incident's page in both rooms. */
  Caption showingInBothRooms(Caption caption) {
    String path = "/incidents/" + incidentReference;
    return caption.showing(DemoNames.NORTH, path).showing(DemoNames.SOUTH, path);
  }

  void recordOpening(NearPass investigatedPass, String reference) {
    nearPass = Optional.of(investigatedPass);
    incidentReference = reference;
  }

  /** Returns the id of the statement that disclosed North's exact volume. */
  String volumeDisclosureId() {
    return volumeDisclosureId;
  }

  void recordVolumeDisclosure(String disclosure) {
    volumeDisclosureId = disclosure;
  }

  /** Returns the id of the statement that disclosed North's track. */
  String trackDisclosureId() {
    return trackDisclosureId;
  }

  /** Returns the contents of North's sealed track file. */
  byte[] trackFile() {
    return trackFile.clone();
  }

  void recordTrackDisclosure(String disclosure, byte[] file) {
    trackDisclosureId = disclosure;
    trackFile = file.clone();
  }

  /** Returns the incident as the given side sees it. */
  CaseViews.Incident viewAt(DemoParty side) {
    return side.client()
        .incidents()
        .incident(incidentReference)
        .orElseThrow(
            () -> new DemoException(side.displayName() + " no longer shows the incident."));
  }

  /** Waits until the given side shows an exhibit, and returns it. */
  CaseViews.Exhibit awaitExhibit(DemoParty side, String id) {
    return findExhibit(
        side.awaitIncident(
            "the exhibit",
            incidentReference,
            each -> each.exhibits().stream().anyMatch(one -> one.by().id().equals(id))),
        id);
  }

  static CaseViews.Exhibit findExhibit(CaseViews.Incident incident, String id) {
    return incident.exhibits().stream()
        .filter(each -> each.by().id().equals(id))
        .findFirst()
        .orElseThrow(() -> new DemoException("The incident does not contain the exhibit " + id));
  }

  /** Returns a party's account of the incident, or an empty string if it has given none. */
  static String accountTextOf(CaseViews.Incident incident, String party) {
    return incident.accounts().stream()
        .filter(each -> each.party().equals(party))
        .map(CaseViews.Account::words)
        .findFirst()
        .orElse("");
  }
}
