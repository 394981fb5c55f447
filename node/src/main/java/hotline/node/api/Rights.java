package hotline.node.api;

import hotline.text.Sentence;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Checks a visitor's right to an operation. Forms and {@code /line/v1} share their addresses, so
 * one function serves both. Reading needs no right.
 */
public final class Rights {
  private static final Set<String> URGENT_KINDS = Set.of("STOP", "DISTRESS");

  private Rights() {}

  /**
   * An attempted action.
   *
   * @param path the subject and the action: the path after {@code /act/} or {@code /line/v1/}
   * @param field a text that is sent with it, by its name; empty: there is none
   */
  public record Act(List<String> path, UnaryOperator<String> field) {
    public Act {
      path = List.copyOf(path);
    }

    /** The action of a form. */
    public static Act form(String address, UnaryOperator<String> field) {
      String prefix = "/act/";
      boolean known = address.startsWith(prefix);
      return new Act(
          known ? List.of(address.substring(prefix.length()).split("/", -1)) : List.of(), field);
    }

    private String name() {
      return path.size() > 1 ? path.get(1) : "";
    }
  }

  /** Why somebody may not do something; {@code code} is stable. */
  public record Denial(String code, Sentence sentence) {
    /** Nobody may, because there is no such thing to do. */
    public static final Denial UNKNOWN = new Denial("unknown", Sentence.of("access.no-form"));

    private static final Denial OVER =
        new Denial("sign-in-over", Sentence.of("access.sign-in-over"));

    private static final Denial ROLE =
        new Denial("not-your-role", Sentence.of("access.not-your-role"));

    private static final Denial WATCH =
        new Denial("not-your-watch", Sentence.of("access.not-your-watch"));
  }

  /** Why a visitor may not do this; empty if it is allowed. */
  public static Optional<Denial> refusal(Visitor visitor, Act act, LineApi line) {
    Optional<Right> right = right(act, line);
    if (right.isEmpty()) {
      return Optional.of(Denial.UNKNOWN);
    }
    if (!visitor.may(right.get())) {
      return Optional.of(visitor.lapsed() ? Denial.OVER : Denial.ROLE);
    }
    return asks(act, WatchRequest.HandOver.class) && !mayHandOver(visitor, line, act.name())
        ? Optional.of(Denial.WATCH)
        : Optional.empty();
  }

  /** Whether a form by its address is one that no lapsed sign-in and no old page holds up. */
  public static boolean isUrgent(String address) {
    return written(Act.form(address, _ -> "")).filter(Right.URGENT::equals).isPresent();
  }

  /** The right by the address alone; empty for an unknown address. */
  private static Optional<Right> written(Act act) {
    return PageAct.at(act.path())
        .map(PageAct::right)
        .or(() -> Operations.at(act.path()).map(asked -> asked.way().operation().right()));
  }

  /** The right that is needed; empty if no person may. */
  private static Optional<Right> right(Act act, LineApi line) {
    if (asks(act, MessageRequest.Send.class)) {
      return Optional.of(toSend(act));
    }
    return Operations.at(act.path())
        .map(asked -> asked.way().operation().inCase())
        .filter(inCase -> inCase != Right.MACHINE && mayBeInCase(act.name(), line))
        .or(() -> written(act))
        .filter(right -> right != Right.MACHINE);
  }

  private static boolean asks(Act act, Class<? extends Request> type) {
    return Operations.at(act.path()).filter(asked -> asked.way().type() == type).isPresent();
  }

  private static Right toSend(Act act) {
    if (!act.field().apply("translates").isEmpty()) {
      return Right.INTERPRET;
    }
    String kind = act.field().apply("kind").toUpperCase(Locale.ROOT);
    return URGENT_KINDS.contains(kind) ? Right.URGENT : Right.SPEAK;
  }

  /** An unknown item may belong to a case, so it needs the stricter right. */
  private static boolean mayBeInCase(String name, LineApi line) {
    return IfRecordOpen.find(() -> line.incidents().filed(name))
        .filter(file -> file.sort() != FileSort.CASE)
        .isEmpty();
  }

  /** A watch is handed over by who has it, or by a supervisor in that officer's place. */
  private static boolean mayHandOver(Visitor visitor, LineApi line, String post) {
    String officer = visitor.officer();
    if (officer == null || visitor.role() == Role.SUPERVISOR) {
      return true;
    }
    String own = line.line().party();
    return line.watches().watch().stream()
        .anyMatch(each ->
            each.party().equals(own) && each.post().equals(post) && officer.equals(each.officer()));
  }
}
