package hotline.line.evidence.bundle;

import hotline.line.base.Reference;
import hotline.line.base.UtcText;
import hotline.line.body.Body;
import hotline.line.body.IncidentBody;
import hotline.line.body.Summary;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The HTML report of an incident, with a column for each party's account and assessments. */
final class IncidentReport {
  private final CheckedBundle bundle;
  private final BundleEntry openingEntry;
  private final IncidentBody.Open incident;
  private final List<String> parties;
  private final IncidentEntryFilter incidentEntries;
  private final StatementNameFormatter statementNames;
  private final List<BundleEntry> assessments;

  IncidentReport(CheckedBundle bundle) {
    this.bundle = bundle;
    this.parties = bundle.parties().allParties();
    StatementId id = bundle.index().incident();
    this.openingEntry = bundle.entry(id);
    this.incident =
        (IncidentBody.Open)
            openingEntry.body().filter(IncidentBody.Open.class::isInstance).orElseThrow();
    this.incidentEntries = new IncidentEntryFilter(bundle, id);
    this.statementNames = new StatementNameFormatter(bundle);
    this.assessments =
        bundle.entries().stream()
            .filter(each -> each.body().orElse(null) instanceof IncidentBody.Assess)
            .toList();
  }

  /** Selects the entries that belong to the incident. */
  record IncidentEntryFilter(CheckedBundle bundle, StatementId incident) {
    /** Returns whether an entry is accepted and belongs to this incident. */
    boolean contains(BundleEntry entry) {
      return entry.isAccepted()
          && entry.body().filter(body -> belongsToIncident(entry, body)).isPresent();
    }

    private boolean belongsToIncident(BundleEntry entry, Body body) {
      return switch (body) {
        case IncidentBody.Account account -> account.incident().equals(incident);
        case IncidentBody.Evidence evidence ->
            evidence.incident().filter(incident::equals).isPresent() || isAttachedToIncident(entry);
        case IncidentBody.Claim claim ->
            claim.incident().filter(incident::equals).isPresent() || isAttachedToIncident(entry);
        case IncidentBody.Disclosure disclosure -> disclosure.incident().equals(incident);
        default -> false;
      };
    }

    private boolean isAttachedToIncident(BundleEntry item) {
      return bundle.entries().stream()
          .filter(BundleEntry::isAccepted)
          .anyMatch(each ->
              each.body().orElse(null) instanceof IncidentBody.Attach attach
                  && attach.incident().equals(incident)
                  && attach.item().equals(item.id()));
    }
  }

  void writeHtml(Consumer<String> out) {
    HtmlPage page =
        new HtmlPage(
            "Incident "
                + Reference.ofIncident(incidentEntries.incident())
                + ": "
                + incident.title(),
            out);
    page.addParagraph(
        "Line %s. Of the time from %s to %s. Opened by %s, entry %d, signed %s."
            .formatted(
                bundle.genesis().name(),
                UtcText.format(incident.time().fromUs()),
                UtcText.format(incident.time().toUs()),
                openingEntry.party(),
                openingEntry.index(),
                UtcText.format(openingEntry.signedAtUs())));
    page.addParagraph(IncidentClosingStatus.of(bundle, incidentEntries.incident()).describe());
    incident
        .position()
        .ifPresent(each -> page.addParagraph("Place: " + Summary.formatPosition(each)));
    incident.band().ifPresent(each -> page.addParagraph("Heights: " + Summary.formatBand(each)));
    page.addParagraph(
        "Made from the signed statements of the parties. To check it, and everything it rests on:"
            + " hotline proof verify FILE, with the root keys of the parties.");
    page.addParagraph(
        bundle
                .index()
                .describeGapFreeRange()
                .map(range -> "No entry " + range + " is left out. ")
                .orElse("")
            + "Whoever exported this chose the other entries: what is not here may still have been"
            + " said.");
    bundle.accusations().forEach(page::addWarning);
    addAccountsSection(page);
    addExhibitsSection(page);
    MotionsReport.of(bundle, incidentEntries.incident()).addTo(page);
    addDisclosedVolumesSection(page);
    addTimelineSection(page);
    page.end();
  }

  private void addAccountsSection(HtmlPage page) {
    Map<String, String> latest = new LinkedHashMap<>();
    parties.forEach(party -> latest.put(party, "(no account in this bundle)"));
    latest.put(openingEntry.party(), appendEntryCitation(openingEntry, incident.words()));
    for (BundleEntry each : bundle.entries()) {
      if (incidentEntries.contains(each)
          && each.body().orElse(null) instanceof IncidentBody.Account account) {
        latest.put(each.party(), appendEntryCitation(each, account.words()));
      }
    }
    page.addHeading("What each party says");
    page.addTable(parties, List.of(parties.stream().map(latest::get).toList()));
  }

  private static String appendEntryCitation(BundleEntry entry, String text) {
    return text + "\n(entry " + entry.index() + ", " + UtcText.format(entry.signedAtUs()) + ")";
  }

  private void addExhibitsSection(HtmlPage page) {
    List<String> columnHeadings = new ArrayList<>(List.of("entry", "by", "what"));
    parties.forEach(party -> columnHeadings.add(party + " holds of it"));
    List<List<String>> rows = new ArrayList<>();
    for (BundleEntry each : bundle.entries()) {
      boolean belongsToIncident = incidentEntries.contains(each) || each.equals(openingEntry);
      if (belongsToIncident && each.body().orElse(null) instanceof IncidentBody.Exhibit exhibit) {
        List<String> row =
            new ArrayList<>(
                List.of(Long.toString(each.index()), each.party(), describeExhibit(exhibit)));
        parties.forEach(party ->
            row.add(
                party.equals(each.party()) ? "own word" : describeLatestAssessment(each, party)));
        rows.add(row);
      }
    }
    page.addHeading("What is brought forward, and what each party holds of it");
    page.addTable(columnHeadings, rows);
  }

  private String describeExhibit(IncidentBody.Exhibit exhibit) {
    return switch (exhibit) {
      case IncidentBody.Open _ -> "its account at the opening";
      case IncidentBody.Account _ -> "its account";
      default -> exhibit.summary(statementNames);
    };
  }

  /**
   * Describes a party's latest opinion of an account, evidence, disclosure or claim, for the
   * incident report.
   */
  private String describeLatestAssessment(BundleEntry exhibit, String party) {
    String assessment = "(no word in this bundle)";
    for (BundleEntry each : assessments) {
      if (each.isAccepted()
          && each.party().equals(party)
          && each.body().orElse(null) instanceof IncidentBody.Assess assess
          && assess.item().equals(exhibit.id())) {
        assessment = appendEntryCitation(each, assess.describeOpinion());
      }
    }
    return assessment;
  }

  private void addDisclosedVolumesSection(HtmlPage page) {
    List<List<String>> rows = new ArrayList<>();
    for (CheckedBundle.DisclosedVolume each : bundle.openings()) {
      var volume = each.volume().volume();
      rows.add(
          List.of(
              Long.toString(each.disclosure().index()),
              each.disclosure().party(),
              Summary.formatNotice(each.ref().entity()) + " version " + each.ref().version(),
              Integer.toString(each.volumeIndex()),
              UtcText.format(volume.times().startUs())
                  + " to "
                  + UtcText.format(volume.times().endUs()),
              Summary.formatBand(volume.heights()),
              "entry "
                  + each.notice().index()
                  + ", "
                  + UtcText.format(each.notice().signedAtUs())));
    }
    page.addHeading("Volumes opened: each is what was committed to at the time");
    page.addTable(
        List.of("entry", "by", "notice", "volume", "times", "heights", "committed"), rows);
    for (CheckedBundle.EvidenceFile each : bundle.sealed()) {
      page.addParagraph(
          "File evidence/%s: %s, sealed by %s in entry %d, %s"
              .formatted(
                  each.evidence().digest().hex(),
                  each.evidence().title(),
                  each.sealingEntry().party(),
                  each.sealingEntry().index(),
                  UtcText.format(each.sealingEntry().signedAtUs())));
    }
  }

  private void addTimelineSection(HtmlPage page) {
    Stream<List<String>> rows =
        Timeline.entriesBySigningTime(bundle).stream()
            .map(each ->
                List.of(
                    UtcText.format(each.signedAtUs()),
                    Long.toString(each.index()),
                    each.party(),
                    Timeline.describeEntry(each, statementNames),
                    each.isAccepted() ? "" : each.outcomeCode()));
    page.addHeading(
        "What was said, by the signers' own clocks"
            + bundle
                .index()
                .describeGapFreeRange()
                .map(range -> " (entries " + range + " without a gap)")
                .orElse(""));
    page.addTable(List.of("signed", "entry", "by", "what", "refused as"), rows);
  }
}
