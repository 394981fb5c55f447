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
 * Tracks the incidents and cases (together called files), and each party's use of its limits in
 * them.
 *
 * <p>The limits apply to each party separately, so that no party can use up another's share:
 * {@value #FILES_MAX} files, {@value #IN_FILE_MAX} statements in one file, {@value #IN_ALL_MAX}
 * statements in total (including those outside any file), and the memory allowed by {@link
 * TextBudget}. A short statement that ends, signs or vetoes an item is exempt, because each party
 * can make at most one for each item. A file can be closed and reopened any number of times; the
 * latest {@value #CLOSINGS_MAX} closings of each party, and as many reopenings, are retained.
 */
public final class FileStore {
  /** The maximum number of files that one party can open. */
  static final int FILES_MAX = 1_000;

  /** The maximum number of statements by one party in one file. */
  static final int IN_FILE_MAX = 500;

  /** The maximum number of statements by one party, inside and outside files. */
  static final int IN_ALL_MAX = 100_000;

  /**
   * The number of closings, and of reopenings, retained for each party and file. Version 1 of the
   * rules refuses further ones.
   */
  static final int CLOSINGS_MAX = 16;

  private final TextBudget budget = new TextBudget();
  private final Map<StatementId, File> files = new HashMap<>();
  private final Map<String, Integer> opened = new TreeMap<>();
  private final Map<String, Integer> inAll = new TreeMap<>();

  /** The type of a file. */
  public enum Sort {
    INCIDENT("incident"),
    CASE("case");

    private final String word;

    Sort(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }
  }

  /** A file with its closings. */
  private static final class File {
    private final Sort sort;
    private final Mode mode;
    private final Map<String, Integer> closingsBy = new TreeMap<>();
    private final List<Closing> closings = new ArrayList<>();

    /** The index of the last entry that added to the file or reopened it. */
    private long lastIndex;

    private File(Sort sort, Mode mode) {
      this.sort = sort;
      this.mode = mode;
    }

    private boolean isClosed() {
      return !closings.isEmpty() && closings.getLast().step() == Closing.Step.CLOSED;
    }

    private List<String> closedBy() {
      return closings.stream()
          .filter(each -> each.said().index() > lastIndex)
          .map(each -> each.said().party())
          .distinct()
          .sorted()
          .toList();
    }

    private List<Closing> closingsBy(String party, Closing.Step step) {
      return closings.stream()
          .filter(each -> each.said().party().equals(party))
          .filter(each -> (each.step() == Closing.Step.REOPEN) == (step == Closing.Step.REOPEN))
          .toList();
    }

    private boolean isFullFor(OrderedStatement ordered, Closing.Step step) {
      return !ordered.rules().has(Correction.CLOSINGS)
          && closingsBy(ordered.party(), step).size() >= CLOSINGS_MAX;
    }

    /** Adds a closing, and returns the oldest one if it had to be evicted. */
    private Optional<Closing> add(Closing closing) {
      closings.add(closing);
      List<Closing> own = closingsBy(closing.said().party(), closing.step());
      return own.size() > CLOSINGS_MAX && closings.remove(own.getFirst())
          ? Optional.of(own.getFirst())
          : Optional.empty();
    }
  }

  /** Returns the budget that tracks the memory of each party's texts. */
  public TextBudget budget() {
    return budget;
  }

  /** Returns the type of a file, or empty if the ID is unknown. */
  public Optional<Sort> sort(StatementId file) {
    return Optional.ofNullable(files.get(file)).map(each -> each.sort);
  }

  /** Refuses a new file beyond the party's limits. */
  public Optional<Ruling.Refused> checkRoomForFile(OrderedStatement ordered) {
    return opened.getOrDefault(ordered.party(), 0) < FILES_MAX
        ? checkRoom(ordered)
        : Optional.of(CaseRefusals.FILES_FULL.refuse(Sentence.of("refused.files", FILES_MAX)));
  }

  /** Refuses a statement beyond the party's overall limits. */
  public Optional<Ruling.Refused> checkRoom(OrderedStatement ordered) {
    return inAll.getOrDefault(ordered.party(), 0) < IN_ALL_MAX
        ? budget.checkRoom(ordered)
        : Optional.of(
            CaseRefusals.FILES_FULL.refuse(Sentence.of("refused.statements", IN_ALL_MAX)));
  }

  /**
   * Applies the checks of {@link #checkWritable(OrderedStatement, StatementId)}, and also refuses a
   * file that is not of the given type.
   */
  public Optional<Ruling.Refused> checkWritable(
      OrderedStatement ordered, StatementId id, Sort sort) {
    return sort(id).filter(sort::equals).isEmpty()
        ? Optional.of(CaseRefusals.FILE_UNKNOWN.refuse(Sentence.word("refused.file", sort.word())))
        : checkWritable(ordered, id);
  }

  /** Refuses a statement in an unknown, closed or full file, or in one of another mode. */
  public Optional<Ruling.Refused> checkWritable(OrderedStatement ordered, StatementId id) {
    File file = files.get(id);
    if (file == null) {
      return Optional.of(CaseRefusals.FILE_UNKNOWN.refuse(Sentence.of("refused.file.any")));
    }
    return ordered
        .wrongMode(file.mode)
        .or(() -> checkNotClosed(id))
        .or(() ->
            file.closingsBy.getOrDefault(ordered.party(), 0) < IN_FILE_MAX
                ? checkRoom(ordered)
                : Optional.of(CaseRefusals.FILE_FULL.refuse(IN_FILE_MAX)));
  }

  /** Refuses a statement in a closed file. */
  Optional<Ruling.Refused> checkNotClosed(StatementId id) {
    File file = files.get(id);
    return file != null && file.isClosed()
        ? Optional.of(
            CaseRefusals.FILE_CLOSED.refuse(
                Sentence.word("refused.file", file.sort.word()),
                UtcText.instant(file.closings.getLast().said().saidUs())))
        : Optional.empty();
  }

  /**
   * Refuses a statement about an item of a closed file; {@code id} is null for an item in no file.
   */
  public Optional<Ruling.Refused> checkFileOfItemNotClosed(@Nullable StatementId id) {
    return id == null ? Optional.empty() : checkNotClosed(id);
  }

  /** Refuses to sign or end something in a closed file, or beyond the text budget. */
  public Optional<Ruling.Refused> checkMayReply(
      OrderedStatement ordered, @Nullable StatementId file) {
    return checkFileOfItemNotClosed(file).or(() -> budget.checkRoomForReply(ordered));
  }

  /** Accepts or refuses a CLOSE statement. The caller checks the seat. */
  Ruling close(OrderedStatement ordered, FileBody.Close close, List<String> parties) {
    File file = files.get(close.file());
    if (file == null) {
      return CaseRefusals.FILE_UNKNOWN.refuse(Sentence.of("refused.file.any"));
    }
    Optional<Ruling.Refused> refused =
        ordered.wrongMode(file.mode).or(() -> checkMayReply(ordered, close.file()));
    if (refused.isPresent()) {
      return refused.get();
    }
    List<String> closedBy = file.closedBy();
    if (closedBy.contains(ordered.party())) {
      return CaseRefusals.ITEM_SIGNED.refuse();
    }
    if (file.isFullFor(ordered, Closing.Step.CLOSE)) {
      return CaseRefusals.SAID_ENOUGH.refuse(CLOSINGS_MAX);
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

  /** Accepts or refuses a REOPEN statement. The caller checks the seat. */
  Ruling reopen(OrderedStatement ordered, FileBody.Reopen reopen) {
    File file = files.get(reopen.file());
    if (file == null) {
      return CaseRefusals.FILE_UNKNOWN.refuse(Sentence.of("refused.file.any"));
    }
    Optional<Ruling.Refused> refused =
        ordered.wrongMode(file.mode).or(() -> budget.checkRoomForReply(ordered));
    if (refused.isPresent()) {
      return refused.get();
    }
    if (!file.closedBy().contains(ordered.party())) {
      return CaseRefusals.FILE_OPEN.refuse(Sentence.word("refused.file", file.sort.word()));
    }
    return file.isFullFor(ordered, Closing.Step.REOPEN)
        ? CaseRefusals.SAID_ENOUGH.refuse(CLOSINGS_MAX)
        : Ruling.grant(
            new FileEffect.FileClosing(
                new Closing(
                    Attribution.of(ordered),
                    reopen.file(),
                    Closing.Step.REOPEN,
                    reopen.reason(),
                    reopen.seat().orElse(null))));
  }

  /** Applies a CLOSE or REOPEN. */
  void on(Closing closing) {
    File file = files.get(closing.file());
    if (file != null) {
      budget.add(closing.said());
      file.add(closing).ifPresent(oldest -> budget.remove(oldest.said()));
      if (closing.step() == Closing.Step.REOPEN) {
        file.lastIndex = closing.said().index();
      }
    }
  }

  /** Returns the closing status of a file. */
  Closings closings(StatementId id) {
    File file = files.get(id);
    return file == null
        ? Closings.NONE
        : new Closings(file.closings, file.closedBy(), file.isClosed());
  }

  /** Adds a file. */
  public void open(Sort sort, Attribution attribution) {
    files.put(attribution.id(), new File(sort, attribution.mode()));
    opened.merge(attribution.party(), 1, Integer::sum);
    count(attribution, Optional.of(attribution.id()));
  }

  /** Counts a statement against its party's limits, in a file or outside. */
  public void count(Attribution attribution, Optional<StatementId> fileId) {
    inAll.merge(attribution.party(), 1, Integer::sum);
    fileId
        .map(files::get)
        .ifPresent(file -> file.closingsBy.merge(attribution.party(), 1, Integer::sum));
    touch(attribution, fileId.orElse(null));
  }

  /**
   * Charges a statement to its party's text budget. If it belongs to a file, this also cancels
   * earlier closings of that file.
   */
  public void touch(Attribution attribution, @Nullable StatementId fileId) {
    budget.add(attribution);
    File file = fileId == null ? null : files.get(fileId);
    if (file != null) {
      file.lastIndex = attribution.index();
    }
  }
}
