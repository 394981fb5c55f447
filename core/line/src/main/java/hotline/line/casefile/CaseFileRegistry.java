package hotline.line.casefile;

import hotline.line.base.Correction;
import hotline.line.base.UtcText;
import hotline.line.body.FileBody;
import hotline.line.rule.CaseRefusals;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Ruling;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks all incidents and working group cases, and limits how much each party can add to them. In
 * this package, "file" means an incident or a case.
 *
 * <p>The limits apply to each party separately, so that no party can use up another's share:
 * {@value #FILES_PER_PARTY_MAX} files, {@value #STATEMENTS_PER_FILE_MAX} statements in one file,
 * {@value #STATEMENTS_PER_PARTY_MAX} statements in total (including those outside any file), and
 * the memory allowed by {@link TextBudget}. A short statement that ends, signs or vetoes an item is
 * exempt, because each party can make at most one for each item.
 *
 * <p>A file can be closed and reopened any number of times. For each party, the latest {@value
 * #CLOSINGS_PER_PARTY_MAX} CLOSE statements and the same number of REOPEN statements are retained.
 */
public final class CaseFileRegistry {
  /** The maximum number of incidents and cases that one party can open. */
  static final int FILES_PER_PARTY_MAX = 1_000;

  /** The maximum number of statements by one party in one incident or case. */
  static final int STATEMENTS_PER_FILE_MAX = 500;

  /**
   * The maximum number of statements by one party in all incidents and cases together, including
   * evidence and claims that are not attached to any.
   */
  static final int STATEMENTS_PER_PARTY_MAX = 100_000;

  /**
   * The maximum number of CLOSE statements, and separately of REOPEN statements, that are retained
   * per party in one incident or case. Rules version 1 refuses statements beyond this limit.
   */
  static final int CLOSINGS_PER_PARTY_MAX = 16;

  private final TextBudget budget = new TextBudget();
  private final Map<StatementId, FileState> fileStatesById = new HashMap<>();
  private final Map<String, Integer> fileCountByParty = new TreeMap<>();
  private final Map<String, Integer> statementCountByParty = new TreeMap<>();

  /** The type of a file: an incident or a case of the working group. */
  public enum FileType {
    INCIDENT("incident"),
    CASE("case");

    private final String lowerCaseName;

    FileType(String lowerCaseName) {
      this.lowerCaseName = lowerCaseName;
    }

    public String lowerCaseName() {
      return lowerCaseName;
    }
  }

  /** The mutable state of one incident or case, including its closings and reopenings. */
  private static final class FileState {
    private final FileType type;
    private final Mode mode;
    private final Map<String, Integer> statementCountByParty = new TreeMap<>();
    private final List<Closing> closings = new ArrayList<>();

    /**
     * The record index of the last statement that added content to this incident or case, or
     * reopened it.
     */
    private long lastChangeIndex;

    private FileState(FileType type, Mode mode) {
      this.type = type;
      this.mode = mode;
    }

    private boolean isClosed() {
      return !closings.isEmpty() && closings.getLast().step() == Closing.Step.CLOSED;
    }

    private List<String> partiesThatHaveClosed() {
      return closings.stream()
          .filter(each -> each.said().index() > lastChangeIndex)
          .map(each -> each.said().party())
          .distinct()
          .sorted()
          .toList();
    }

    private List<Closing> closingsOfParty(String party, Closing.Step step) {
      return closings.stream()
          .filter(each -> each.said().party().equals(party))
          .filter(each -> (each.step() == Closing.Step.REOPEN) == (step == Closing.Step.REOPEN))
          .toList();
    }

    private boolean isClosingLimitReached(OrderedStatement ordered, Closing.Step step) {
      return !ordered.rules().has(Correction.CLOSINGS)
          && closingsOfParty(ordered.party(), step).size() >= CLOSINGS_PER_PARTY_MAX;
    }

    /**
     * Adds a CLOSE or REOPEN statement to the history of the incident or case. If the party then
     * has too many statements of that kind, removes and returns the oldest of them.
     */
    private Optional<Closing> addClosingAndEvictOldest(Closing closing) {
      closings.add(closing);
      List<Closing> partyClosings = closingsOfParty(closing.said().party(), closing.step());
      return partyClosings.size() > CLOSINGS_PER_PARTY_MAX
              && closings.remove(partyClosings.getFirst())
          ? Optional.of(partyClosings.getFirst())
          : Optional.empty();
    }
  }

  /**
   * Returns the budget that limits how much memory each party's statements in incidents and cases
   * may occupy.
   */
  public TextBudget budget() {
    return budget;
  }

  /**
   * Returns the type (incident or case) of the item with the given ID, or empty if the ID is
   * unknown.
   */
  public Optional<FileType> fileTypeOf(StatementId file) {
    return Optional.ofNullable(fileStatesById.get(file)).map(each -> each.type);
  }

  /**
   * Returns a refusal if the party may not open another incident or case, because it has reached
   * its limit of incidents and cases, of statements, or of memory.
   */
  public Optional<Ruling.Refused> checkMayOpenFile(OrderedStatement ordered) {
    return fileCountByParty.getOrDefault(ordered.party(), 0) < FILES_PER_PARTY_MAX
        ? checkStatementQuota(ordered)
        : Optional.of(
            CaseRefusals.FILES_FULL.refuse(Sentence.of("refused.files", FILES_PER_PARTY_MAX)));
  }

  /**
   * Returns a refusal if the statement would exceed its party's quota in incidents and cases,
   * either in the number of statements or in memory.
   */
  public Optional<Ruling.Refused> checkStatementQuota(OrderedStatement ordered) {
    return statementCountByParty.getOrDefault(ordered.party(), 0) < STATEMENTS_PER_PARTY_MAX
        ? budget.checkBudget(ordered)
        : Optional.of(
            CaseRefusals.FILES_FULL.refuse(
                Sentence.of("refused.statements", STATEMENTS_PER_PARTY_MAX)));
  }

  /**
   * Applies the checks of {@link #checkWritable(OrderedStatement, StatementId)}, and also returns a
   * refusal if {@code fileId} is not of the expected type (incident or case).
   */
  public Optional<Ruling.Refused> checkWritable(
      OrderedStatement ordered, StatementId fileId, FileType expectedType) {
    return fileTypeOf(fileId).filter(expectedType::equals).isEmpty()
        ? Optional.of(
            CaseRefusals.FILE_UNKNOWN.refuse(
                Sentence.displayNameOf("refused.file", expectedType.lowerCaseName())))
        : checkWritable(ordered, fileId);
  }

  /**
   * Returns a refusal if the party may not add a statement to an incident or case. A statement is
   * refused if the incident or case is unknown, is closed or has a different mode (live, exercise
   * or test), or if the party has reached one of its limits.
   */
  public Optional<Ruling.Refused> checkWritable(OrderedStatement ordered, StatementId fileId) {
    FileState file = fileStatesById.get(fileId);
    if (file == null) {
      return Optional.of(CaseRefusals.FILE_UNKNOWN.refuse(Sentence.of("refused.file.any")));
    }
    return ordered
        .checkMode(file.mode)
        .or(() -> checkNotClosed(fileId))
        .or(() ->
            file.statementCountByParty.getOrDefault(ordered.party(), 0) < STATEMENTS_PER_FILE_MAX
                ? checkStatementQuota(ordered)
                : Optional.of(CaseRefusals.FILE_FULL.refuse(STATEMENTS_PER_FILE_MAX)));
  }

  /** Returns a refusal if the incident or case is closed. */
  Optional<Ruling.Refused> checkNotClosed(StatementId fileId) {
    FileState file = fileStatesById.get(fileId);
    return file != null && file.isClosed()
        ? Optional.of(
            CaseRefusals.FILE_CLOSED.refuse(
                Sentence.displayNameOf("refused.file", file.type.lowerCaseName()),
                UtcText.toInstant(file.closings.getLast().said().saidUs())))
        : Optional.empty();
  }

  /**
   * Returns a refusal if the incident or case with the given ID is closed. A null ID, for evidence
   * or a claim that is not attached to either, passes the check.
   */
  public Optional<Ruling.Refused> checkContainingFileNotClosed(@Nullable StatementId fileId) {
    return fileId == null ? Optional.empty() : checkNotClosed(fileId);
  }

  /**
   * Checks a reply, such as a signature, a veto or a retraction. Returns a refusal if the incident
   * or case is closed, or if the party's memory budget is exhausted.
   */
  public Optional<Ruling.Refused> checkMayReply(
      OrderedStatement ordered, @Nullable StatementId file) {
    return checkContainingFileNotClosed(file).or(() -> budget.checkBudgetForReply(ordered));
  }

  /**
   * Accepts or refuses a statement that closes an incident or a case. The caller must check the
   * signer's seat in the working group.
   */
  Ruling decideClose(OrderedStatement ordered, FileBody.Close close, List<String> parties) {
    FileState file = fileStatesById.get(close.file());
    if (file == null) {
      return CaseRefusals.FILE_UNKNOWN.refuse(Sentence.of("refused.file.any"));
    }
    Optional<Ruling.Refused> refused =
        ordered.checkMode(file.mode).or(() -> checkMayReply(ordered, close.file()));
    if (refused.isPresent()) {
      return refused.get();
    }
    List<String> closedBy = file.partiesThatHaveClosed();
    if (closedBy.contains(ordered.party())) {
      return CaseRefusals.ITEM_SIGNED.refuse();
    }
    if (file.isClosingLimitReached(ordered, Closing.Step.CLOSE)) {
      return CaseRefusals.SAID_ENOUGH.refuse(CLOSINGS_PER_PARTY_MAX);
    }
    boolean isLastToClose =
        parties.stream()
            .allMatch(party -> party.equals(ordered.party()) || closedBy.contains(party));
    return Ruling.grant(
        new FileEffect.FileClosing(
            new Closing(
                Attribution.of(ordered),
                close.file(),
                isLastToClose ? Closing.Step.CLOSED : Closing.Step.CLOSE,
                close.words(),
                close.seat().orElse(null))));
  }

  /**
   * Accepts or refuses a statement that reopens an incident or a case. The caller must check the
   * signer's seat in the working group.
   */
  Ruling decideReopen(OrderedStatement ordered, FileBody.Reopen reopen) {
    FileState file = fileStatesById.get(reopen.file());
    if (file == null) {
      return CaseRefusals.FILE_UNKNOWN.refuse(Sentence.of("refused.file.any"));
    }
    Optional<Ruling.Refused> refused =
        ordered.checkMode(file.mode).or(() -> budget.checkBudgetForReply(ordered));
    if (refused.isPresent()) {
      return refused.get();
    }
    if (!file.partiesThatHaveClosed().contains(ordered.party())) {
      return CaseRefusals.FILE_OPEN.refuse(
          Sentence.displayNameOf("refused.file", file.type.lowerCaseName()));
    }
    return file.isClosingLimitReached(ordered, Closing.Step.REOPEN)
        ? CaseRefusals.SAID_ENOUGH.refuse(CLOSINGS_PER_PARTY_MAX)
        : Ruling.grant(
            new FileEffect.FileClosing(
                new Closing(
                    Attribution.of(ordered),
                    reopen.file(),
                    Closing.Step.REOPEN,
                    reopen.reason(),
                    reopen.seat().orElse(null))));
  }

  /** Records that a party has closed or reopened an incident or a case. */
  void applyClosing(Closing closing) {
    FileState file = fileStatesById.get(closing.file());
    if (file != null) {
      budget.chargeStatement(closing.said());
      file.addClosingAndEvictOldest(closing)
          .ifPresent(oldest -> budget.refundStatement(oldest.said()));
      if (closing.step() == Closing.Step.REOPEN) {
        file.lastChangeIndex = closing.said().index();
      }
    }
  }

  /** Returns which parties have closed an incident or a case, and whether all have done so. */
  ClosingStatus closingStatus(StatementId fileId) {
    FileState file = fileStatesById.get(fileId);
    return file == null
        ? ClosingStatus.NONE
        : new ClosingStatus(file.closings, file.partiesThatHaveClosed(), file.isClosed());
  }

  /**
   * Registers a new incident or case, and counts it against the limits of the party that opened it.
   */
  public void registerFile(FileType type, Attribution attribution) {
    fileStatesById.put(attribution.id(), new FileState(type, attribution.mode()));
    fileCountByParty.merge(attribution.party(), 1, Integer::sum);
    countStatement(attribution, Optional.of(attribution.id()));
  }

  /**
   * Counts a statement against its party's limits. {@code fileId} is empty if the statement belongs
   * to no incident or case.
   */
  public void countStatement(Attribution attribution, Optional<StatementId> fileId) {
    statementCountByParty.merge(attribution.party(), 1, Integer::sum);
    fileId
        .map(fileStatesById::get)
        .ifPresent(file -> file.statementCountByParty.merge(attribution.party(), 1, Integer::sum));
    chargeBudgetAndMarkFileChanged(attribution, fileId.orElse(null));
  }

  /**
   * Charges a statement to its party's memory budget. If the statement belongs to an incident or a
   * case, it also cancels any earlier CLOSE statements there, because the content has changed.
   */
  public void chargeBudgetAndMarkFileChanged(
      Attribution attribution, @Nullable StatementId fileId) {
    budget.chargeStatement(attribution);
    FileState file = fileId == null ? null : fileStatesById.get(fileId);
    if (file != null) {
      file.lastChangeIndex = attribution.index();
    }
  }
}
