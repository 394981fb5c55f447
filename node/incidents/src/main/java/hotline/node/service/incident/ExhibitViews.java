package hotline.node.service.incident;

import hotline.api.view.FlightViews;
import hotline.api.view.casefile.AssessmentWord;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.DisclosureCheck;
import hotline.api.view.casefile.ExhibitSort;
import hotline.api.view.casefile.ExhibitState;
import hotline.line.body.BreachBody;
import hotline.line.body.EventTime;
import hotline.line.body.IncidentBody;
import hotline.line.body.IncidentBody.What;
import hotline.line.casefile.breach.Breach;
import hotline.line.casefile.incident.Assessment;
import hotline.line.casefile.incident.Exhibit;
import hotline.line.commitment.Opening;
import hotline.node.base.Micros;
import hotline.node.service.common.AttributionViews;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.node.service.disclosure.DisclosedVolumeVerifier;
import hotline.node.service.sortie.VolumeViews;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the views of an incident's exhibits (accounts, claims, evidence and disclosures), each
 * with the other parties' assessments of it.
 */
final class ExhibitViews {
  private final ViewContext context;
  private final AttributionViews attributionViews;
  private final DisclosedVolumeVerifier volumeVerifier;
  private final SealedFiles sealedFiles;

  ExhibitViews(ViewContext context, SealedFiles sealedFiles) {
    this.context = context;
    this.attributionViews = new AttributionViews(context);
    this.volumeVerifier = new DisclosedVolumeVerifier(context);
    this.sealedFiles = sealedFiles;
  }

  /** The content of an exhibit, without its author and assessments. */
  private record ExhibitContent(
      ExhibitSort sort,
      Sentence description,
      @Nullable Instant from,
      @Nullable Instant to,
      IncidentBody.@Nullable Evidence evidence,
      @Nullable Instant sealedAt,
      @Nullable DisclosureCheck disclosureCheck,
      @Nullable Sentence checkReason,
      FlightViews.@Nullable Volume volume) {
    static ExhibitContent ofText(ExhibitSort sort, String text, @Nullable EventTime time) {
      return new ExhibitContent(
          sort,
          Sentence.verbatim(text),
          time == null ? null : Micros.toInstant(time.fromUs()),
          time == null ? null : Micros.toInstant(time.toUs()),
          null,
          null,
          null,
          null,
          null);
    }
  }

  /**
   * Builds the view of an exhibit in an incident.
   *
   * @param isSuperseded whether the party that submitted the exhibit has since submitted a newer
   *     version
   */
  CaseViews.Exhibit toView(Exhibit exhibit, boolean isSuperseded) {
    ExhibitContent content = contentOf(exhibit);
    IncidentBody.Evidence evidence = content.evidence();
    return new CaseViews.Exhibit(
        attributionViews.toView(exhibit.said()),
        content.sort(),
        content.description(),
        content.from(),
        content.to(),
        evidence == null ? null : evidence.digest().hex(),
        evidence == null ? null : evidence.bytes(),
        content.sealedAt(),
        content.disclosureCheck(),
        content.checkReason(),
        content.volume(),
        exhibitState(exhibit, isSuperseded),
        partiesOtherThan(exhibit.said().party())
            .map(each -> latestAssessmentView(exhibit, each))
            .toList(),
        canOwnPartyAssess(exhibit));
  }

  private static ExhibitState exhibitState(Exhibit exhibit, boolean isSuperseded) {
    if (exhibit.retraction() != null) {
      return ExhibitState.RETRACTED;
    }
    return exhibit.narrowedBy() != null
        ? ExhibitState.NARROWED
        : isSuperseded ? ExhibitState.REPLACED : ExhibitState.STANDS;
  }

  private boolean canOwnPartyAssess(Exhibit exhibit) {
    return !attributionViews.isOwnParty(exhibit.said().party())
        && exhibit.isInEffect()
        && exhibit.said().mode() == context.config().mode()
        && exhibit.assessments().stream()
                .filter(each -> attributionViews.isOwnParty(each.said().party()))
                .count()
            < Exhibit.ASSESSMENTS_PER_PARTY_MAX;
  }

  private Stream<String> partiesOtherThan(String party) {
    return context.currentAndFormerParties().stream().filter(each -> !each.equals(party));
  }

  private CaseViews.View latestAssessmentView(Exhibit exhibit, String party) {
    Optional<Assessment> latest = exhibit.latestAssessmentBy(party);
    return new CaseViews.View(
        party,
        attributionViews.isOwnParty(party),
        latest.map(each -> AssessmentWord.valueOf(each.view().name())).orElse(AssessmentWord.NONE),
        latest.map(Assessment::reason).orElse(""),
        latest.map(each -> attributionViews.toView(each.said())).orElse(null));
  }

  private ExhibitContent contentOf(Exhibit exhibit) {
    return switch (exhibit.content()) {
      case IncidentBody.Open open ->
          ExhibitContent.ofText(ExhibitSort.INCIDENT, open.words(), open.time());
      case IncidentBody.Account account ->
          ExhibitContent.ofText(ExhibitSort.ACCOUNT, account.words(), null);
      case IncidentBody.Claim claim ->
          ExhibitContent.ofText(ExhibitSort.CLAIM, claim.words(), claim.time());
      case IncidentBody.Evidence evidence ->
          evidenceContent(
              ExhibitSort.EVIDENCE,
              Sentence.join(
                  ": ",
                  List.of(
                      Sentence.displayNameOf("exhibit-text.sort", evidence.sort()),
                      evidence.title())),
              evidence,
              exhibit.said().saidUs(),
              null,
              null);
      case IncidentBody.Disclosure(
              StatementId _,
              What.Volume(StatementId notice, Opening opening)) ->
          volumeDisclosureContent(exhibit.said().party(), notice, opening);
      case IncidentBody.Disclosure(StatementId _, What.Sealed(StatementId id)) ->
          sealedDisclosureContent(id);
    };
  }

  private static ExhibitContent evidenceContent(
      ExhibitSort sort,
      Sentence description,
      IncidentBody.Evidence evidence,
      long sealedAtUs,
      @Nullable DisclosureCheck disclosureCheck,
      @Nullable Sentence checkReason) {
    return new ExhibitContent(
        sort,
        description,
        evidence.time().map(time -> Micros.toInstant(time.fromUs())).orElse(null),
        evidence.time().map(time -> Micros.toInstant(time.toUs())).orElse(null),
        evidence,
        Micros.toInstant(sealedAtUs),
        disclosureCheck,
        checkReason,
        null);
  }

  private ExhibitContent volumeDisclosureContent(
      String party, StatementId notice, Opening opening) {

    return switch (volumeVerifier.verify(party, notice, opening)) {
      case DisclosedVolumeVerifier.Verdict.Matches(var ref, long committedUs, var exact) ->
          new ExhibitContent(
              ExhibitSort.DISCLOSURE,
              Sentence.of(
                  "exhibit-text.volume-version",
                  opening.volumeIndex(),
                  NoticeText.shortReference(ref.entity()),
                  ref.version()),
              Micros.toInstant(exact.volume().times().startUs()),
              Micros.toInstant(exact.volume().times().endUs()),
              null,
              Micros.toInstant(committedUs),
              DisclosureCheck.HOLDS,
              null,
              VolumeViews.toVolumeView(opening.volumeIndex(), exact));
      case DisclosedVolumeVerifier.Verdict.Mismatch(Sentence reason) ->
          unverifiedDisclosureContent(
              Sentence.of("exhibit-text.volume", opening.volumeIndex(), notice),
              DisclosureCheck.FALSE,
              reason);
      case DisclosedVolumeVerifier.Verdict.Unknown(Sentence reason) ->
          unverifiedDisclosureContent(
              Sentence.of("exhibit-text.volume", opening.volumeIndex(), notice),
              DisclosureCheck.UNKNOWN,
              reason);
    };
  }

  private static ExhibitContent unverifiedDisclosureContent(
      Sentence description, DisclosureCheck disclosureCheck, Sentence checkReason) {
    return new ExhibitContent(
        ExhibitSort.DISCLOSURE,
        description,
        null,
        null,
        null,
        null,
        disclosureCheck,
        checkReason,
        null);
  }

  /**
   * Builds the content of an exhibit that discloses a sealed evidence file. The disclosure counts
   * as verified if this node has an intact copy of the file.
   */
  private ExhibitContent sealedDisclosureContent(StatementId id) {
    Optional<Exhibit> found = context.read(state -> state.incidents().exhibit(id));
    if (found.isEmpty() || !(found.get().content() instanceof IncidentBody.Evidence evidence)) {
      return unverifiedDisclosureContent(
          Sentence.of("exhibit-text.sealed-in", id),
          DisclosureCheck.UNKNOWN,
          Sentence.of("exhibit-text.nothing-sealed"));
    }
    Instant at = context.view().instant();
    boolean stored =
        sealedFiles
            .storedAt(evidence.digest(), evidence.bytes())
            .filter(since -> !since.isAfter(at))
            .isPresent();
    return evidenceContent(
        ExhibitSort.DISCLOSURE,
        Sentence.of("exhibit-text.hands-over", evidence.title()),
        evidence,
        found.get().said().saidUs(),
        stored ? DisclosureCheck.HOLDS : DisclosureCheck.UNKNOWN,
        stored ? null : Sentence.of("exhibit-text.file-missing"));
  }

  /** Builds the view of a breach claim that is attached to an incident. */
  CaseViews.Exhibit toView(Breach breach) {
    BreachBody.Claim claim = breach.claim();
    return new CaseViews.Exhibit(
        attributionViews.toView(breach.said()),
        ExhibitSort.BREACH,
        Sentence.of(
            "exhibit-text.breach",
            claim.party(),
            BreachService.describeClaimSubject(claim.against()),
            claim.words()),
        Micros.toInstant(claim.time().fromUs()),
        Micros.toInstant(claim.time().toUs()),
        null,
        null,
        null,
        null,
        null,
        null,
        switch (BreachService.claimState(breach)) {
          case WITHDRAWN -> ExhibitState.RETRACTED;
          case NARROWED -> ExhibitState.NARROWED;
          default -> ExhibitState.STANDS;
        },
        List.of(accusedPartyAnswerView(breach)),
        false);
  }

  /** Builds the view of the accused party's latest answer to a breach claim. */
  private CaseViews.View accusedPartyAnswerView(Breach breach) {
    String party = breach.claim().party();
    Optional<Breach.Answered> answer = breach.latestAnswer();
    return new CaseViews.View(
        party,
        attributionViews.isOwnParty(party),
        answer
            .map(each ->
                switch (each.answer().reply()) {
                  case ACCEPTS -> AssessmentWord.ACCEPTS;
                  case DISPUTES -> AssessmentWord.DISPUTES;
                  case NO_COMMENT, NEEDS_TIME -> AssessmentWord.NONE;
                })
            .orElse(AssessmentWord.NONE),
        answer.flatMap(each -> each.answer().text()).orElse(""),
        answer.map(each -> attributionViews.toView(each.said())).orElse(null));
  }
}
