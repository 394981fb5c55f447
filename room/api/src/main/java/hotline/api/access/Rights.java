package hotline.api.access;

import hotline.api.RefusalCodes;
import hotline.api.auth.PageAct;
import hotline.api.auth.Role;
import hotline.api.auth.SignIn;
import hotline.api.auth.Visitor;
import hotline.api.query.IfRecordOpen;
import hotline.api.query.LineApi;
import hotline.api.request.AlertRequest;
import hotline.api.request.CallRequest;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.Operations;
import hotline.api.request.Request;
import hotline.api.request.Right;
import hotline.api.request.WatchRequest;
import hotline.api.view.CallViews.CallParticipant;
import hotline.api.view.CallViews.VoiceCall;
import hotline.api.view.MessagingViews;
import hotline.api.view.casefile.FileSort;
import hotline.text.Sentence;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Checks whether a user has the right to perform an operation. Web forms and the HTTP API use the
 * same paths, so one check serves both. Read-only queries require no right.
 */
public final class Rights {
  /**
   * The only operations that an unconfirmed account may perform, if it has their rights. None of
   * them lifts or narrows anything, or concerns a declared flight.
   */
  private static final List<Class<? extends Request>> UNCONFIRMED_OPERATIONS =
      List.of(
          MessageRequest.Send.class,
          MessageRequest.Stop.class,
          MessageRequest.AddDetails.class,
          MessageRequest.Displayed.class,
          MessageRequest.Accept.class,
          MessageRequest.AcceptFlood.class,
          MessageRequest.Answer.class,
          KeepOutRequest.SendKeepOut.class,
          AlertRequest.Accept.class,
          AlertRequest.Warn.class,
          CallRequest.class,
          WatchRequest.Sounding.class);

  /** Begins the text of every WARNING that lifts a STOP or DISTRESS. */
  private static final String LIFTING_PREFIX = "LIFTED:";

  private Rights() {}

  /**
   * An action that a user attempts through a web form or the HTTP API.
   *
   * @param path the path segments after {@code /act/} or {@code /line/v1/}
   * @param field returns the value of a submitted field by name, or the empty string if it is
   *     absent
   */
  public record AttemptedAction(List<String> path, UnaryOperator<String> field) {
    public AttemptedAction {
      path = List.copyOf(path);
    }

    /** Returns the action that a web form performs when it is submitted to the given URL path. */
    public static AttemptedAction fromFormUrlPath(String address, UnaryOperator<String> field) {
      String prefix = "/act/";
      boolean known = address.startsWith(prefix);
      return new AttemptedAction(
          known ? List.of(address.substring(prefix.length()).split("/", -1)) : List.of(), field);
    }

    /**
     * Returns the action of a form whose fields have not been read yet, assuming the fields that
     * require the least. The form must be checked again once its fields are known.
     */
    public static AttemptedAction fromUnreadForm(String address) {
      return fromFormUrlPath(address, name -> name.equals("kind") ? "STOP" : "");
    }

    private String targetName() {
      return path.size() > 1 ? path.get(1) : "";
    }
  }

  /** The reason why an action is not allowed, as a stable error code and a message for the user. */
  public record Denial(String code, Sentence sentence) {
    /** The denial for an action that does not exist, or that no user may perform. */
    public static final Denial UNKNOWN_ACTION =
        new Denial(RefusalCodes.UNKNOWN, Sentence.of("access.no-form"));

    /** The denial for an account, token or layer from a restored backup. */
    public static final Denial UNCONFIRMED =
        new Denial(RefusalCodes.UNCONFIRMED, Sentence.of("access.unconfirmed"));

    private static final Denial SIGN_IN_EXPIRED =
        new Denial(RefusalCodes.SIGN_IN_OVER, Sentence.of("access.sign-in-over"));

    private static final Denial WRONG_ROLE =
        new Denial(RefusalCodes.NOT_YOUR_ROLE, Sentence.of("access.not-your-role"));

    private static final Denial NOT_ON_WATCH =
        new Denial(RefusalCodes.NOT_YOUR_WATCH, Sentence.of("access.not-your-watch"));
  }

  /** Returns the reason why the visitor may not perform the action, or empty if it is allowed. */
  public static Optional<Denial> findDenial(Visitor visitor, AttemptedAction action, LineApi line) {
    Optional<Right> right = requiredRight(action, line);
    if (right.isEmpty()) {
      return Optional.of(Denial.UNKNOWN_ACTION);
    }
    if (visitor.unconfirmed() && needsConfirmedAccount(action)) {
      return Optional.of(Denial.UNCONFIRMED);
    }
    if (!visitor.hasRight(right.get()) && !isPermittedUrgentAnswer(visitor, action, line)) {
      Denial lasting = visitor.unconfirmed() ? Denial.UNCONFIRMED : Denial.WRONG_ROLE;
      return Optional.of(visitor.hasLost(right.get()) ? Denial.SIGN_IN_EXPIRED : lasting);
    }
    return hasRequestType(action, WatchRequest.HandOver.class)
            && !mayHandOverWatch(visitor, line, action.targetName())
        ? Optional.of(Denial.NOT_ON_WATCH)
        : Optional.empty();
  }

  private static boolean needsConfirmedAccount(AttemptedAction action) {
    boolean isTypedLifting =
        hasRequestType(action, MessageRequest.Send.class)
            && rightRequiredToSendMessage(action) != Right.URGENT
            && action.field().apply("text").contains(LIFTING_PREFIX);
    return isTypedLifting
        || Operations.findMatch(action.path())
            .map(match -> match.way().type())
            .filter(type ->
                UNCONFIRMED_OPERATIONS.stream().noneMatch(each -> each.isAssignableFrom(type)))
            .filter(_ -> PageAct.forPath(action.path()).isEmpty())
            .isPresent();
  }

  private static boolean isPermittedUrgentAnswer(
      Visitor visitor, AttemptedAction action, LineApi line) {
    return visitor.hasRight(Right.RESPOND)
        && hasRequestType(action, MessageRequest.Answer.class)
        && IfRecordOpen.queryOrEmpty(
                () -> line.fromMemory().messages().message(action.targetName()))
            .filter(MessagingViews.Message::urgent)
            .isPresent();
  }

  /**
   * Returns the visitor with a duty officer's rights restored, if the sign-in is merely idle and
   * its user holds the watch at one of this party's posts.
   */
  public static Visitor consideringWatch(Visitor visitor, LineApi line) {
    return visitor.signIn().state() == SignIn.State.IDLE
            && !visitor.unconfirmed()
            && holdsWatch(visitor, line)
        ? new Visitor(
            visitor.way(),
            visitor.officer(),
            visitor.role(),
            visitor.signIn().withState(SignIn.State.IDLE_ON_WATCH))
        : visitor;
  }

  /** Returns whether the visitor has an account, and holds the watch at a post of this party. */
  public static boolean holdsWatch(Visitor visitor, LineApi line) {
    Role role = visitor.role();
    return role != null && role.hasRight(Right.WATCH) && !heldPosts(visitor, line).isEmpty();
  }

  private static List<String> heldPosts(Visitor visitor, LineApi line) {
    String own = line.fromMemory().line().party();
    return IfRecordOpen.queryOrEmptyList(() -> line.fromMemory().watches().watch()).stream()
        .filter(each -> each.party().equals(own) && each.officer() != null)
        .filter(each -> Objects.equals(each.officer(), visitor.officer()))
        .map(MessagingViews.Watch::post)
        .toList();
  }

  /** Returns whether the form with this URL path does more than check input or set preferences. */
  public static boolean isActingFormPath(String address) {
    return rightRequiredByPath(AttemptedAction.fromUnreadForm(address))
        .filter(Right.SEE::equals)
        .isEmpty();
  }

  /**
   * Returns whether the visitor may hear the recording of a call. Apart from the roles that have
   * {@link Right#LISTEN}, the users of this party who were on the call may.
   */
  public static boolean mayListen(Visitor visitor, VoiceCall call) {
    return visitor.hasRight(Right.LISTEN)
        || (visitor.isActiveOrOnWatch()
            && ownParticipantNames(call).contains(String.valueOf(visitor.officer())));
  }

  /**
   * Returns whether the visitor may speak and listen on a call that is connected. The officer who
   * rang or answered may, and so may supervisors and interpreters. Another officer may only if
   * nobody of this party has joined, as when the call was answered from the command line.
   */
  public static boolean mayJoin(Visitor visitor, VoiceCall call) {
    if (visitor.hasRight(Right.INTERPRET)
        || (visitor.role() == Role.SUPERVISOR && !visitor.unconfirmed())) {
      return true;
    }
    List<String> names = ownParticipantNames(call);
    String name = String.valueOf(visitor.officer());
    return names.contains(name)
        || (visitor.hasRight(Right.URGENT) && (names.isEmpty() || name.equals(call.officer())));
  }

  private static List<String> ownParticipantNames(VoiceCall call) {
    return call.participants().stream()
        .filter(each -> !each.party().equals(call.otherParty()))
        .map(CallParticipant::officer)
        .toList();
  }

  /**
   * Returns whether the form with the given URL path performs an urgent action, such as sending a
   * STOP. Such a form is accepted even if the user's sign-in has expired or the page is outdated.
   */
  public static boolean isUrgentFormPath(String address) {
    return rightRequiredByPath(AttemptedAction.fromFormUrlPath(address, _ -> ""))
        .filter(Right.URGENT::equals)
        .isPresent();
  }

  /**
   * Returns the right that the action requires according to its URL path, ignoring its fields.
   * Returns empty if the path is unknown.
   */
  private static Optional<Right> rightRequiredByPath(AttemptedAction action) {
    return PageAct.forPath(action.path())
        .map(PageAct::right)
        .or(() ->
            Operations.findMatch(action.path()).map(match -> match.way().operation().right()));
  }

  /** Returns the right that the action requires, or empty if no user may perform it. */
  private static Optional<Right> requiredRight(AttemptedAction action, LineApi line) {
    if (hasRequestType(action, MessageRequest.Send.class)) {
      return Optional.of(rightRequiredToSendMessage(action));
    }
    return Operations.findMatch(action.path())
        .map(match -> match.way().operation().inCase())
        .filter(inCase ->
            inCase != Right.MACHINE && mayBelongToWorkingGroupCase(action.targetName(), line))
        .or(() -> rightRequiredByPath(action))
        .filter(right -> right != Right.MACHINE);
  }

  private static boolean hasRequestType(AttemptedAction action, Class<? extends Request> type) {
    return Operations.findMatch(action.path())
        .filter(match -> match.way().type() == type)
        .isPresent();
  }

  private static Right rightRequiredToSendMessage(AttemptedAction action) {
    if (!action.field().apply("translates").isEmpty()) {
      return Right.INTERPRET;
    }
    String kind = action.field().apply("kind").toUpperCase(Locale.ROOT);
    return switch (kind) {
      case "STOP", "DISTRESS" -> Right.URGENT;
      case "WARNING" -> Right.RESPOND;
      default -> Right.SPEAK;
    };
  }

  /**
   * Returns whether the given id refers to a working group case, to an item of one, or to nothing
   * that this node knows. An unknown id is treated as a case, so that the stricter right is
   * required.
   */
  private static boolean mayBelongToWorkingGroupCase(String name, LineApi line) {
    return IfRecordOpen.queryOrEmpty(() -> line.incidents().filed(name))
        .filter(file -> file.sort() != FileSort.CASE)
        .isEmpty();
  }

  /**
   * Returns whether the visitor may hand over the post's watch. Among signed-in users, only the
   * officer on watch and a supervisor whose sign-in has not lapsed may.
   */
  private static boolean mayHandOverWatch(Visitor visitor, LineApi line, String post) {
    return visitor.officer() == null
        || (visitor.role() == Role.SUPERVISOR && !visitor.lapsed())
        || heldPosts(visitor, line).contains(post);
  }
}
