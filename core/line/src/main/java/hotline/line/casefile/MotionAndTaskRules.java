package hotline.line.casefile;

import hotline.line.body.FileBody;
import hotline.line.body.MotionBody;
import hotline.line.casefile.FileEffect.DueDone;
import hotline.line.casefile.FileEffect.DuePut;
import hotline.line.casefile.FileEffect.FileClosing;
import hotline.line.casefile.FileEffect.MotionEnded;
import hotline.line.casefile.FileEffect.MotionPut;
import hotline.line.casefile.FileEffect.MotionSigned;
import hotline.line.casefile.Motion.State;
import hotline.line.rule.CaseRefusals;
import hotline.line.rule.Effect;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Ruling;
import hotline.line.terms.Terms;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The rules for motions (signing, vetoing and retracting) and for tasks.
 *
 * <p>A motion is agreed only at the entry that adds the last required signature. A veto by any
 * required signer ends an open motion. Signatures and vetoes are never removed.
 */
public final class MotionAndTaskRules implements MotionsAndTasks {
  /**
   * The estimated memory that one signature on a motion occupies, in bytes, if it has no dissenting
   * opinion. When a motion is submitted, its author's memory budget is charged for all the
   * signatures that it will need.
   */
  private static final int ESTIMATED_SIGNATURE_HEAP_BYTES = 200;

  private final CaseFileRegistry caseFiles;
  private final Map<StatementId, Motion> motions = new HashMap<>();
  private final Map<StatementId, DueAction> tasks = new HashMap<>();

  /** The IDs of the motions of each incident or case, in record order. */
  private final Map<StatementId, List<StatementId>> motionIdsByFile = new HashMap<>();

  private final Map<StatementId, List<StatementId>> taskIdsByFile = new HashMap<>();

  public MotionAndTaskRules(CaseFileRegistry caseFiles) {
    this.caseFiles = caseFiles;
  }

  /**
   * Accepts or refuses a statement about a motion or a task, or one that closes or reopens an
   * incident or a case. The retraction of a claim is decided by the incident rules instead.
   */
  public Ruling decide(OrderedStatement ordered, FileBody body, Terms terms) {
    return switch (body) {
      case FileBody.Fact fact ->
          Ruling.refusalOrElse(
              caseFiles.checkWritable(ordered, fact.file()),
              () -> acceptMotion(ordered, fact, terms.partyNames(), null));
      case FileBody.Agree agree -> decideMotionSignature(ordered, agree, terms);
      case FileBody.Veto veto -> decideVeto(ordered, veto, terms);
      case FileBody.Retract retract -> decideRetraction(ordered, retract);
      case FileBody.Due due -> decideNewTask(ordered, due, terms);
      case FileBody.DueDone done -> decideTaskDone(ordered, done);
      case FileBody.Close close ->
          Ruling.refusalOrElse(
              SeatRules.checkSeat(ordered, close.seat(), caseFiles.fileTypeOf(close.file()), terms),
              () -> caseFiles.decideClose(ordered, close, terms.partyNames()));
      case FileBody.Reopen reopen ->
          Ruling.refusalOrElse(
              SeatRules.checkSeat(
                  ordered, reopen.seat(), caseFiles.fileTypeOf(reopen.file()), terms),
              () -> caseFiles.decideReopen(ordered, reopen));
    };
  }

  /**
   * Returns the ruling that accepts a new motion and records its author's signature. The caller
   * must already have checked the party's quotas.
   */
  public Ruling acceptMotion(
      OrderedStatement ordered,
      MotionBody content,
      List<String> requiredSigners,
      @Nullable String seat) {
    Attribution attribution = Attribution.of(ordered);
    Motion motion =
        new Motion(
            attribution,
            content,
            requiredSigners,
            List.of(new Signature(attribution, null, seat)),
            null);
    List<Effect> effects = new ArrayList<>();
    effects.add(new MotionPut(motion));
    if (motion.missingSigners().isEmpty()) {
      effects.add(motionAgreedEffect(motion.id(), attribution));
    }
    return new Ruling.Granted(effects);
  }

  private static MotionEnded motionAgreedEffect(StatementId id, Attribution lastSignature) {
    return new MotionEnded(id, new Motion.End(State.AGREED, lastSignature, "", "", null));
  }

  private Ruling decideMotionSignature(
      OrderedStatement ordered, FileBody.Agree agree, Terms terms) {
    Motion motion = motions.get(agree.item());
    if (motion == null) {
      return refuseUnknownItem();
    }
    Optional<Ruling.Refused> refused = checkMaySignOrVeto(ordered, motion, agree.seat(), terms);
    if (refused.isPresent()) {
      return refused.get();
    }
    // Only vetoed and retracted motions reject further signatures. An agreed motion can still be
    // signed by a party whose signature was not required.
    if (motion.state() == State.VETOED || motion.state() == State.RETRACTED) {
      return refuseEndedMotion(motion);
    }
    if (motion.isSignedBy(ordered.party())) {
      return CaseRefusals.ITEM_SIGNED.refuse();
    }
    if (agree.dissent().isPresent() && !motion.content().allowsDissent()) {
      return CaseRefusals.NO_DISSENT.refuse(motion.content().kind().displayName());
    }
    Attribution attribution = Attribution.of(ordered);
    List<Effect> effects = new ArrayList<>();
    effects.add(
        new MotionSigned(
            motion.id(),
            new Signature(attribution, agree.dissent().orElse(null), agree.seat().orElse(null))));
    if (motion.state() == State.OPEN && motion.missingSigners().equals(List.of(ordered.party()))) {
      effects.add(motionAgreedEffect(motion.id(), attribution));
    }
    return new Ruling.Granted(effects);
  }

  private Ruling decideVeto(OrderedStatement ordered, FileBody.Veto veto, Terms terms) {
    Motion motion = motions.get(veto.item());
    if (motion == null) {
      return refuseUnknownItem();
    }
    Optional<Ruling.Refused> refused = checkMaySignOrVeto(ordered, motion, veto.seat(), terms);
    if (refused.isPresent()) {
      return refused.get();
    }
    if (!motion.content().allowsVeto()) {
      return CaseRefusals.NO_VETO.refuse(motion.content().kind().displayName());
    }
    if (motion.said().party().equals(ordered.party())) {
      return CaseRefusals.OWN_ITEM.refuse();
    }
    if (!motion.needs().contains(ordered.party())) {
      return CaseRefusals.VETO_NOT_YOURS.refuse(String.join(", ", motion.needs()));
    }
    if (motion.state() != State.OPEN) {
      return refuseEndedMotion(motion);
    }
    return Ruling.grant(
        new MotionEnded(
            motion.id(),
            new Motion.End(
                State.VETOED,
                Attribution.of(ordered),
                veto.scope(),
                veto.reason(),
                veto.seat().orElse(null))));
  }

  private Ruling decideRetraction(OrderedStatement ordered, FileBody.Retract retract) {
    Motion motion = motions.get(retract.item());
    if (motion == null) {
      return refuseUnknownItem();
    }
    if (!motion.said().party().equals(ordered.party())) {
      return CaseRefusals.NOT_YOURS.refuse(motion.said().party());
    }
    Optional<Ruling.Refused> refused =
        ordered
            .checkMode(motion.said().mode())
            .or(() -> caseFiles.checkMayReply(ordered, motion.content().file()));
    if (refused.isPresent()) {
      return refused.get();
    }
    return motion.state() == State.OPEN
        ? Ruling.grant(
            new MotionEnded(
                motion.id(),
                new Motion.End(
                    State.RETRACTED, Attribution.of(ordered), "", retract.reason(), null)))
        : refuseEndedMotion(motion);
  }

  private Ruling decideNewTask(OrderedStatement ordered, FileBody.Due due, Terms terms) {
    if (terms.party(due.party()).isEmpty()) {
      return CaseRefusals.PARTY_UNKNOWN.refuse(due.party());
    }
    return Ruling.refusalOrElse(
        caseFiles.checkWritable(ordered, due.file()),
        () -> Ruling.grant(new DuePut(new DueAction(Attribution.of(ordered), due, null))));
  }

  private Ruling decideTaskDone(OrderedStatement ordered, FileBody.DueDone done) {
    DueAction due = tasks.get(done.due());
    if (due == null) {
      return refuseUnknownItem();
    }
    if (!due.content().party().equals(ordered.party())) {
      return CaseRefusals.NOT_YOURS.refuse(due.content().party());
    }
    Optional<Ruling.Refused> refused =
        ordered
            .checkMode(due.said().mode())
            .or(() -> caseFiles.checkMayReply(ordered, due.content().file()));
    if (refused.isPresent()) {
      return refused.get();
    }
    return due.done() == null
        ? Ruling.grant(
            new DueDone(due.id(), new DueAction.Done(Attribution.of(ordered), done.words())))
        : CaseRefusals.ITEM_ENDED.refuse(Sentence.of("refused.item.done"));
  }

  /**
   * Returns a refusal if a party may neither sign nor veto the motion, for example because the mode
   * or the seat is wrong or the incident or case is closed.
   */
  private Optional<Ruling.Refused> checkMaySignOrVeto(
      OrderedStatement ordered, Motion motion, Optional<String> seat, Terms terms) {
    StatementId file = motion.content().file();
    return ordered
        .checkMode(motion.said().mode())
        .or(() -> SeatRules.checkSeat(ordered, seat, caseFiles.fileTypeOf(file), terms))
        .or(() -> caseFiles.checkMayReply(ordered, file));
  }

  private static Ruling refuseUnknownItem() {
    return CaseRefusals.ITEM_UNKNOWN.refuse();
  }

  private static Ruling refuseEndedMotion(Motion motion) {
    return CaseRefusals.ITEM_ENDED.refuse(Sentence.displayNameOf("refused.item", motion.state()));
  }

  /**
   * Updates the motions, tasks and closing status of an incident or a case according to the given
   * effect.
   */
  public void applyEffect(FileEffect effect) {
    switch (effect) {
      case MotionPut(Motion motion) -> {
        StatementId file = motion.content().file();
        motions.put(motion.id(), motion);
        motionIdsByFile.computeIfAbsent(file, _ -> new ArrayList<>()).add(motion.id());
        caseFiles.countStatement(motion.said(), Optional.of(file));
        caseFiles
            .budget()
            .charge(
                motion.said().party(),
                (long) ESTIMATED_SIGNATURE_HEAP_BYTES * motion.needs().size());
      }
      case MotionSigned(StatementId id, Signature signature) ->
          motions.computeIfPresent(
              id,
              (_, motion) -> {
                caseFiles.chargeBudgetAndMarkFileChanged(signature.said(), motion.content().file());
                return motion.withSignature(signature);
              });
      case MotionEnded(StatementId id, Motion.End end) ->
          motions.computeIfPresent(
              id,
              (_, motion) -> {
                caseFiles.chargeBudgetAndMarkFileChanged(end.said(), motion.content().file());
                return motion.withEnd(end);
              });
      case DuePut(DueAction due) -> {
        StatementId file = due.content().file();
        tasks.put(due.id(), due);
        taskIdsByFile.computeIfAbsent(file, _ -> new ArrayList<>()).add(due.id());
        caseFiles.countStatement(due.said(), Optional.of(file));
      }
      case DueDone(StatementId id, DueAction.Done done) ->
          tasks.computeIfPresent(
              id,
              (_, due) -> {
                caseFiles.chargeBudgetAndMarkFileChanged(done.said(), due.content().file());
                return new DueAction(due.said(), due.content(), done);
              });
      case FileClosing(Closing closing) -> caseFiles.applyClosing(closing);
    }
  }

  @Override
  public Optional<Motion> motion(StatementId id) {
    return Optional.ofNullable(motions.get(id));
  }

  @Override
  public List<Motion> motionsOf(StatementId file) {
    return lookUpItemsOfIncidentOrCase(motionIdsByFile, file, motions::get);
  }

  @Override
  public Optional<DueAction> task(StatementId id) {
    return Optional.ofNullable(tasks.get(id));
  }

  @Override
  public List<DueAction> tasksOf(StatementId file) {
    return lookUpItemsOfIncidentOrCase(taskIdsByFile, file, tasks::get);
  }

  @Override
  public Optional<CaseFileRegistry.FileType> fileType(StatementId file) {
    return caseFiles.fileTypeOf(file);
  }

  @Override
  public ClosingStatus closingStatus(StatementId file) {
    return caseFiles.closingStatus(file);
  }

  @Override
  public long textBudgetBytesUsed(String party) {
    return caseFiles.budget().bytesUsed(party);
  }

  private static <T> List<T> lookUpItemsOfIncidentOrCase(
      Map<StatementId, List<StatementId>> idsByFile,
      StatementId file,
      Function<StatementId, @Nullable T> lookup) {
    return idsByFile.getOrDefault(file, List.of()).stream()
        .map(id -> Objects.requireNonNull(lookup.apply(id)))
        .toList();
  }
}
