package hotline.line.evidence.bundle;

import hotline.line.base.Reference;
import hotline.line.body.Body;
import hotline.line.body.IncidentBody;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.Summary;
import hotline.line.body.WorkingGroupBody;
import hotline.line.message.LiftText;
import hotline.line.message.MessageMeaning;
import hotline.line.terms.Terms;
import hotline.record.statement.StatementId;
import java.util.Map;
import java.util.Optional;

/**
 * Formats statement ids for the reports of a bundle, as a short reference followed by the first
 * digits of the id. The digits are needed because short references are not unique.
 */
final class StatementNameFormatter implements Summary {

  private final Map<StatementId, BundleEntry> entriesById;
  private final BundleVersion version;

  StatementNameFormatter(CheckedBundle bundle) {
    entriesById = bundle.byId();
    version = bundle.index().version();
  }

  /**
   * If the entry is a message that lifts a STOP or DISTRESS, returns the id of the lifted message.
   * Returns empty if the bundle shows that this id is not a STOP or DISTRESS of the same party and
   * mode, and always for bundle format 1.
   */
  Optional<StatementId> liftedMessageId(BundleEntry entry) {
    if (version == BundleVersion.ONE
        || !(entry.body().orElse(null) instanceof MessageBody.Message message)) {
      return Optional.empty();
    }
    return MessageMeaning.of(message)
        .liftedMessageId()
        .filter(id -> {
          BundleEntry stop = entriesById.get(id);
          return stop == null
              || (stop.party().equals(entry.party())
                  && stop.header().mode() == entry.header().mode()
                  && stop.kind().filter(LiftText::staysInEffectUntilLifted).isPresent());
        });
  }

  /**
   * If the entry is a message that starts or ends a voice call, returns the parsed start or end of
   * the call. Always returns empty for bundle format 1, whose reports must not change.
   */
  Optional<MessageMeaning> callSignal(BundleEntry entry) {
    return version != BundleVersion.ONE
            && entry.body().orElse(null) instanceof MessageBody.Message message
        ? Optional.of(MessageMeaning.of(message)).filter(MessageMeaning::isCallSignal)
        : Optional.empty();
  }

  @Override
  public String formatStatementId(StatementId id) {
    String digits = Summary.abbreviateHex(id.toString());
    Optional<Body> body = Optional.ofNullable(entriesById.get(id)).flatMap(BundleEntry::body);
    return body.flatMap(each -> shortReference(id, each))
        .map(reference -> reference + " (" + digits + ")")
        .orElse(digits);
  }

  private static Optional<String> shortReference(StatementId id, Body body) {
    return switch (body) {
      case IncidentBody.Open _ -> Optional.of(Reference.ofIncident(id));
      case WorkingGroupBody.Open _ -> Optional.of(Reference.ofCase(id));
      case NoticeBody.Declare declared -> Optional.of(Reference.ofNotice(declared.entity()));
      default -> Optional.empty();
    };
  }

  @Override
  public String clauseTitle(int key) {
    return Terms.clause(key).title().toString();
  }
}
