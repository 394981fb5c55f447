package hotline.cli.demo;

import hotline.node.api.CaseViews;
import java.util.Optional;

/** The demo's incident: the state that its chapters share. */
final class DemoIncident {
  private Optional<NearPass> pass = Optional.empty();
  private String incident = "";
  private String volume = "";
  private String track = "";
  private byte[] trackFile = {};

  /** The near pass that is investigated. */
  NearPass pass() {
    return pass.orElseThrow();
  }

  /** Its reference, the same at both nodes. */
  String incident() {
    return incident;
  }

  void opened(NearPass about, String reference) {
    pass = Optional.of(about);
    incident = reference;
  }

  /** The disclosure of North's exact volume. */
  String volume() {
    return volume;
  }

  void volumeOpened(String disclosure) {
    volume = disclosure;
  }

  /** The disclosure of North's track. */
  String track() {
    return track;
  }

  /** North's track as it was sealed. */
  byte[] trackFile() {
    return trackFile.clone();
  }

  void trackHandedOver(String disclosure, byte[] file) {
    track = disclosure;
    trackFile = file.clone();
  }

  /** The incident as a side sees it. */
  CaseViews.Incident at(DemoParty side) {
    return side.line()
        .incidents()
        .incident(incident)
        .orElseThrow(
            () -> new DemoException(side.title() + " does not see the incident any more."));
  }

  /** An exhibit at a side, as soon as it is there. */
  CaseViews.Exhibit awaitExhibit(DemoParty side, String id) {
    return exhibit(
        side.awaitIncident(
            "what was brought forward",
            incident,
            each -> each.exhibits().stream().anyMatch(one -> one.by().id().equals(id))),
        id);
  }

  static CaseViews.Exhibit exhibit(CaseViews.Incident incident, String id) {
    return incident.exhibits().stream()
        .filter(each -> each.by().id().equals(id))
        .findFirst()
        .orElseThrow(
            () -> new DemoException("What was brought forward is not in the incident: " + id));
  }

  /** A party's own version. */
  static String account(CaseViews.Incident incident, String party) {
    return incident.accounts().stream()
        .filter(each -> each.party().equals(party))
        .map(CaseViews.Account::words)
        .findFirst()
        .orElse("");
  }
}
