package hotline.line.casefile.incident;

import hotline.line.body.FileBody;
import hotline.line.body.IncidentBody;
import hotline.line.casefile.Attribution;
import hotline.line.casefile.CaseFileRegistry;
import hotline.line.casefile.MotionAndTaskRules;
import hotline.line.casefile.Retraction;
import hotline.line.casefile.breach.Breach;
import hotline.line.casefile.breach.BreachEffect.BreachFiled;
import hotline.line.casefile.breach.Breaches;
import hotline.line.casefile.incident.IncidentEffect.Assessed;
import hotline.line.casefile.incident.IncidentEffect.Attached;
import hotline.line.casefile.incident.IncidentEffect.ClaimNarrowed;
import hotline.line.casefile.incident.IncidentEffect.ClaimRetracted;
import hotline.line.casefile.incident.IncidentEffect.ExhibitPut;
import hotline.line.rule.CaseRefusals;
import hotline.line.rule.Effect;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Ruling;
import hotline.line.terms.Terms;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides on statements about incidents, and holds the resulting state. Each party is subject to
 * the quotas of {@link CaseFileRegistry}, and can assess each contribution of another party at most
 * {@value Exhibit#ASSESSMENTS_PER_PARTY_MAX} times.
 */
public final class IncidentRules implements Incidents {
  private final CaseFileRegistry caseFiles;
  private final MotionAndTaskRules motionAndTaskRules;
  private final Breaches breaches;
  private final Map<StatementId, Exhibit> exhibits = new HashMap<>();

  /**
   * The IDs of each incident's exhibits and breach claims, in the order in which they were added.
   * The map iterates over incidents in the order in which they were opened.
   */
  private final SequencedMap<StatementId, List<StatementId>> itemIdsByIncident =
      new LinkedHashMap<>();

  /** The IDs of each party's evidence and claims that are not yet attached to an incident. */
  private final Map<String, SequencedSet<StatementId>> unattachedExhibitIdsByParty =
      new TreeMap<>();

  public IncidentRules(
      CaseFileRegistry caseFiles, MotionAndTaskRules motionAndTaskRules, Breaches breaches) {
    this.caseFiles = caseFiles;
    this.motionAndTaskRules = motionAndTaskRules;
    this.breaches = breaches;
  }

  /** Accepts or refuses a statement, without changing any state. */
  public Ruling decide(OrderedStatement ordered, IncidentBody body, Terms terms) {
    return switch (body) {
      case IncidentBody.Open open ->
          Ruling.refusalOrElse(
              caseFiles.checkMayOpenFile(ordered),
              () -> acceptExhibit(ordered, open, ordered.id()));
      case IncidentBody.Account account ->
          Ruling.refusalOrElse(
              checkWritable(ordered, account.incident()),
              () -> acceptExhibit(ordered, account, account.incident()));
      case IncidentBody.Evidence evidence ->
          Ruling.refusalOrElse(
              checkWritable(ordered, evidence.incident()),
              () -> acceptExhibit(ordered, evidence, evidence.incident().orElse(null)));
      case IncidentBody.Disclosure disclosure ->
          Ruling.refusalOrElse(
              checkWritable(ordered, disclosure.incident())
                  .or(() -> checkDisclosedEvidence(ordered, disclosure)),
              () -> acceptExhibit(ordered, disclosure, disclosure.incident()));
      case IncidentBody.Claim claim -> decideClaim(ordered, claim);
      case IncidentBody.Attach attach -> decideAttachment(ordered, attach);
      case IncidentBody.Assess assess -> decideAssessment(ordered, assess);
      case IncidentBody.Finding finding ->
          Ruling.refusalOrElse(
              checkWritable(ordered, finding.file()),
              () -> motionAndTaskRules.acceptMotion(ordered, finding, terms.partyNames(), null));
    };
  }

  private Optional<Ruling.Refused> checkWritable(OrderedStatement ordered, StatementId incident) {
    return caseFiles.checkWritable(ordered, incident, CaseFileRegistry.FileType.INCIDENT);
  }

  private Optional<Ruling.Refused> checkWritable(
      OrderedStatement ordered, Optional<StatementId> incident) {
    return incident.isPresent()
        ? checkWritable(ordered, incident.get())
        : caseFiles.checkStatementQuota(ordered);
  }

  private static Ruling acceptExhibit(
      OrderedStatement ordered, IncidentBody.Exhibit content, @Nullable StatementId incident) {
    return Ruling.grant(new ExhibitPut(newExhibit(ordered, content, incident)));
  }

  private static Exhibit newExhibit(
      OrderedStatement ordered, IncidentBody.Exhibit content, @Nullable StatementId incident) {
    return new Exhibit(Attribution.of(ordered), content, incident, List.of(), null, null);
  }

  /**
   * Returns a refusal if the statement discloses evidence that was never recorded, or that belongs
   * to another party, another mode or another incident.
   */
  private Optional<Ruling.Refused> checkDisclosedEvidence(
      OrderedStatement ordered, IncidentBody.Disclosure disclosure) {
    if (!(disclosure.what() instanceof IncidentBody.What.Sealed(StatementId id))) {
      return Optional.empty();
    }
    Exhibit evidence = exhibits.get(id);
    if (evidence == null || !(evidence.content() instanceof IncidentBody.Evidence)) {
      return Optional.of(CaseRefusals.ITEM_UNKNOWN.refuse());
    }
    return checkSignerIsAuthor(ordered, evidence.said())
        .or(() -> ordered.checkMode(evidence.said().mode()))
        .or(() ->
            evidence.incident() == null || evidence.incident().equals(disclosure.incident())
                ? Optional.empty()
                : Optional.of(CaseRefusals.OTHER_FILE.refuse()));
  }

  private static Optional<Ruling.Refused> checkSignerIsAuthor(
      OrderedStatement ordered, Attribution attribution) {
    return attribution.party().equals(ordered.party())
        ? Optional.empty()
        : Optional.of(CaseRefusals.NOT_YOURS.refuse(attribution.party()));
  }

  private Ruling decideClaim(OrderedStatement ordered, IncidentBody.Claim claim) {
    Optional<Ruling.Refused> refusal = checkWritable(ordered, claim.incident());
    if (refusal.isPresent()) {
      return refusal.get();
    }
    Exhibit exhibit = newExhibit(ordered, claim, claim.incident().orElse(null));
    if (claim.narrows().isEmpty()) {
      return Ruling.grant(new ExhibitPut(exhibit));
    }
    Exhibit replacedClaim = exhibits.get(claim.narrows().get());
    if (replacedClaim == null || !(replacedClaim.content() instanceof IncidentBody.Claim)) {
      return CaseRefusals.ITEM_UNKNOWN.refuse();
    }
    Optional<Ruling.Refused> refused =
        checkSignerIsAuthor(ordered, replacedClaim.said())
            .or(() -> ordered.checkMode(replacedClaim.said().mode()))
            .or(() -> checkExhibitInEffect(replacedClaim))
            .or(() ->
                Objects.equals(replacedClaim.incident(), exhibit.incident())
                    ? Optional.empty()
                    : Optional.of(CaseRefusals.OTHER_FILE.refuse()));
    return refused
        .<Ruling>map(each -> each)
        .orElseGet(() ->
            Ruling.grant(
                new ExhibitPut(exhibit), new ClaimNarrowed(replacedClaim.id(), exhibit.id())));
  }

  private static Optional<Ruling.Refused> checkExhibitInEffect(Exhibit exhibit) {
    return exhibit.isInEffect()
        ? Optional.empty()
        : Optional.of(
            CaseRefusals.ITEM_ENDED.refuse(
                Sentence.of(
                    exhibit.retraction() == null
                        ? "refused.item.narrowed"
                        : "refused.item.retracted")));
  }

  private Ruling decideAttachment(OrderedStatement ordered, IncidentBody.Attach attach) {
    Optional<Ruling.Refused> refusal = checkWritable(ordered, attach.incident());
    if (refusal.isPresent()) {
      return refusal.get();
    }
    Optional<Breach> breach = breaches.breach(attach.item());
    Exhibit exhibit = exhibits.get(attach.item());
    Attribution attribution;
    StatementId attachedIncident;
    if (breach.isPresent()) {
      attribution = breach.get().said();
      attachedIncident = breach.get().incident();
    } else if (exhibit != null) {
      attribution = exhibit.said();
      attachedIncident = exhibit.incident();
    } else {
      return CaseRefusals.ITEM_UNKNOWN.refuse();
    }
    Optional<Ruling.Refused> refused =
        checkSignerIsAuthor(ordered, attribution).or(() -> ordered.checkMode(attribution.mode()));
    if (refused.isPresent()) {
      return refused.get();
    }
    if (attachedIncident != null) {
      return CaseRefusals.OTHER_FILE.refuse();
    }
    List<Effect> effects = new ArrayList<>();
    effects.add(new Attached(attach.item(), attach.incident(), Attribution.of(ordered)));
    if (breach.isPresent()) {
      effects.add(new BreachFiled(attach.item(), attach.incident()));
    }
    return new Ruling.Granted(effects);
  }

  private Ruling decideAssessment(OrderedStatement ordered, IncidentBody.Assess assess) {
    Exhibit exhibit = exhibits.get(assess.item());
    if (exhibit == null) {
      return CaseRefusals.ITEM_UNKNOWN.refuse();
    }
    if (exhibit.said().party().equals(ordered.party())) {
      return CaseRefusals.OWN_ITEM.refuse();
    }
    Optional<Ruling.Refused> refused =
        ordered
            .checkMode(exhibit.said().mode())
            .or(() -> checkExhibitInEffect(exhibit))
            .or(() -> caseFiles.checkContainingFileNotClosed(exhibit.incident()))
            .or(() -> caseFiles.checkStatementQuota(ordered));
    if (refused.isPresent()) {
      return refused.get();
    }
    long earlierAssessments =
        exhibit.assessments().stream()
            .filter(each -> each.said().party().equals(ordered.party()))
            .count();
    return earlierAssessments < Exhibit.ASSESSMENTS_PER_PARTY_MAX
        ? Ruling.grant(
            new Assessed(
                exhibit.id(),
                new Assessment(Attribution.of(ordered), assess.view(), assess.reason())))
        : CaseRefusals.SAID_ENOUGH.refuse(Exhibit.ASSESSMENTS_PER_PARTY_MAX);
  }

  /**
   * Returns whether the given ID identifies a factual claim (a CLAIM statement). The caller uses
   * this to distinguish the retraction of a claim from the retraction of a motion.
   */
  public boolean containsFactualClaim(StatementId id) {
    Exhibit exhibit = exhibits.get(id);
    return exhibit != null && exhibit.content() instanceof IncidentBody.Claim;
  }

  /** Accepts or refuses the retraction of a claim. */
  public Ruling decideClaimRetraction(OrderedStatement ordered, FileBody.Retract retract) {
    Exhibit claim = Objects.requireNonNull(exhibits.get(retract.item()));
    return Ruling.refusalOrElse(
        checkSignerIsAuthor(ordered, claim.said())
            .or(() -> ordered.checkMode(claim.said().mode()))
            .or(() -> checkExhibitInEffect(claim))
            .or(() -> caseFiles.checkMayReply(ordered, claim.incident())),
        () ->
            Ruling.grant(
                new ClaimRetracted(
                    claim.id(), new Retraction(Attribution.of(ordered), retract.reason()))));
  }

  /** Updates the incidents and their exhibits according to the given effect. */
  public void applyEffect(IncidentEffect effect) {
    switch (effect) {
      case ExhibitPut(Exhibit exhibit) -> storeExhibit(exhibit);
      case Attached(StatementId item, StatementId incident, Attribution attribution) -> {
        exhibits.computeIfPresent(item, (_, exhibit) -> exhibit.attachedTo(incident));
        unattachedExhibitIdsByParty
            .getOrDefault(attribution.party(), new LinkedHashSet<>())
            .remove(item);
        itemIdsByIncident.getOrDefault(incident, new ArrayList<>()).add(item);
        caseFiles.countStatement(attribution, Optional.of(incident));
      }
      case Assessed(StatementId id, Assessment assessment) -> {
        exhibits.computeIfPresent(
            id,
            (_, exhibit) -> {
              caseFiles.chargeBudgetAndMarkFileChanged(assessment.said(), exhibit.incident());
              return exhibit.withAssessment(assessment);
            });
        caseFiles.countStatement(assessment.said(), Optional.empty());
      }
      case ClaimNarrowed(StatementId id, StatementId by) ->
          exhibits.computeIfPresent(id, (_, exhibit) -> exhibit.withNarrowingClaim(by));
      case ClaimRetracted(StatementId id, Retraction retraction) ->
          exhibits.computeIfPresent(
              id,
              (_, exhibit) -> {
                caseFiles.chargeBudgetAndMarkFileChanged(retraction.said(), exhibit.incident());
                return exhibit.withRetraction(retraction);
              });
    }
  }

  private void storeExhibit(Exhibit exhibit) {
    exhibits.put(exhibit.id(), exhibit);
    StatementId incident = exhibit.incident();
    String party = exhibit.said().party();
    if (incident == null) {
      unattachedExhibitIdsByParty
          .computeIfAbsent(party, _ -> new LinkedHashSet<>())
          .add(exhibit.id());
      caseFiles.countStatement(exhibit.said(), Optional.empty());
    } else {
      itemIdsByIncident.computeIfAbsent(incident, _ -> new ArrayList<>()).add(exhibit.id());
      if (exhibit.content() instanceof IncidentBody.Open) {
        caseFiles.registerFile(CaseFileRegistry.FileType.INCIDENT, exhibit.said());
      } else {
        caseFiles.countStatement(exhibit.said(), Optional.of(incident));
      }
    }
  }

  @Override
  public List<Incident> allIncidents() {
    return itemIdsByIncident.sequencedKeySet().stream()
        .map(this::incidentFromOpeningStatement)
        .toList();
  }

  private Incident incidentFromOpeningStatement(StatementId id) {
    Exhibit first = Objects.requireNonNull(exhibits.get(id));
    return new Incident(first.said(), (IncidentBody.Open) first.content());
  }

  @Override
  public Optional<IncidentFile> incidentFile(StatementId id) {
    List<StatementId> items = itemIdsByIncident.get(id);
    return items == null
        ? Optional.empty()
        : Optional.of(
            IncidentFileBuilder.build(
                incidentFromOpeningStatement(id), items, exhibits, breaches, motionAndTaskRules));
  }

  @Override
  public Optional<Exhibit> exhibit(StatementId id) {
    return Optional.ofNullable(exhibits.get(id));
  }

  @Override
  public List<Exhibit> unattachedExhibits(String party, int limit) {
    return unattachedExhibitIdsByParty
        .getOrDefault(party, new LinkedHashSet<>())
        .reversed()
        .stream()
        .limit(limit)
        .map(id -> Objects.requireNonNull(exhibits.get(id)))
        .toList();
  }
}
