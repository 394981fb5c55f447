package hotline.line.evidence.bundle;

import hotline.line.base.UtcText;
import hotline.line.body.Body;
import hotline.line.body.FileBody;
import hotline.line.body.IncidentBody;
import hotline.line.body.MotionBody;
import hotline.record.statement.StatementId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Determines from a bundle's statements whether an incident is closed (spec/rules.md §10). It is
 * closed if every party has sent CLOSE and nothing has been added to the incident since.
 */
final class IncidentClosingStatus {
  private final PartyHistory history;

  /** The parties that belonged to the line when the latest CLOSE statement was recorded. */
  private List<String> partiesAtLatestClose = List.of();

  private final Set<StatementId> incidentStatementIds = new HashSet<>();
  private final TreeSet<String> partiesThatHaveClosed = new TreeSet<>();
  private long lastCloseSignedAtUs;

  private IncidentClosingStatus(PartyHistory history, StatementId incidentId) {
    this.history = history;
    incidentStatementIds.add(incidentId);
  }

  /**
   * Computes the closing status from the bundle's accepted entries, which must include every
   * statement about the incident.
   */
  static IncidentClosingStatus of(CheckedBundle bundle, StatementId incidentId) {
    IncidentClosingStatus status = new IncidentClosingStatus(bundle.parties(), incidentId);
    bundle.entries().stream().filter(BundleEntry::isAccepted).forEach(status::applyEntry);
    return status;
  }

  private void applyEntry(BundleEntry entry) {
    Optional<Body> body = entry.body();
    if (body.isEmpty()
        || referencedIncidentItemIds(body.get()).stream()
            .noneMatch(incidentStatementIds::contains)) {
      return;
    }
    switch (body.get()) {
      case FileBody.Close _ -> {
        partiesThatHaveClosed.add(entry.party());
        partiesAtLatestClose = history.partiesAt(entry.index());
        lastCloseSignedAtUs = entry.signedAtUs();
      }
      default -> {
        partiesThatHaveClosed.clear();
        incidentStatementIds.add(entry.id());
        if (body.get() instanceof IncidentBody.Attach attach) {
          incidentStatementIds.add(attach.item());
        }
      }
    }
  }

  /**
   * Returns the ids that link a statement to an incident: either the id of the incident itself, or
   * that of an item in it, such as a motion or a task.
   */
  private static List<StatementId> referencedIncidentItemIds(Body body) {
    return switch (body) {
      case IncidentBody.Account account -> List.of(account.incident());
      case IncidentBody.Evidence evidence -> evidence.incident().stream().toList();
      case IncidentBody.Claim claim -> claim.incident().stream().toList();
      case IncidentBody.Disclosure disclosure -> List.of(disclosure.incident());
      case IncidentBody.Attach attach -> List.of(attach.incident());
      case IncidentBody.Assess assess -> List.of(assess.item());
      case MotionBody motion -> List.of(motion.file());
      case FileBody.Due due -> List.of(due.file());
      case FileBody.DueDone done -> List.of(done.due());
      case FileBody.Agree agree -> List.of(agree.item());
      case FileBody.Veto veto -> List.of(veto.item());
      case FileBody.Retract retract -> List.of(retract.item());
      case FileBody.Close close -> List.of(close.file());
      case FileBody.Reopen reopen -> List.of(reopen.file());
      default -> List.of();
    };
  }

  /**
   * Returns the sentence in the incident report that states whether the incident is open or closed.
   */
  String describe() {
    if (!partiesThatHaveClosed.isEmpty()
        && partiesThatHaveClosed.containsAll(partiesAtLatestClose)) {
      return "Closed since %s: every party has nothing left to say."
          .formatted(UtcText.format(lastCloseSignedAtUs));
    }
    return partiesThatHaveClosed.isEmpty()
        ? "Open."
        : "Open; nothing left to say, as it is: " + String.join(", ", partiesThatHaveClosed) + ".";
  }
}
