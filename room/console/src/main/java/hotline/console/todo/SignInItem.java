package hotline.console.todo;

import hotline.api.access.Rights;
import hotline.api.alarm.TodoSection;
import hotline.api.auth.SignIn;
import hotline.api.auth.Visitor;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.request.Right;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Announces that the sign-in of a screen's user is about to lapse or to end. A lapse that withdraws
 * none of the user's rights is not announced, so the quiet hours of an officer on watch produce no
 * item.
 */
final class SignInItem {
  private static final Duration LEAD_TIME = Duration.ofMinutes(10);

  /** The end is announced earlier, because a new link may have to come from the administrator. */
  private static final Duration END_LEAD_TIME = Duration.ofHours(1);

  private SignInItem() {}

  /** Returns the explanation, which promises alarms only until the session ends. */
  static Html explain(PageContext page) {
    return page.text(isEnding(page) ? "todo.sign-in.ending.why" : "todo.sign-in.why");
  }

  /** Returns whether the item is about an unconfirmed account, which a new sign-in cannot help. */
  static boolean awaitsAdministrator(PageContext page) {
    return page.visitor().unconfirmed() && !isEnding(page);
  }

  private static boolean isEnding(PageContext page) {
    return !page.visitor().signIn().endsAt().isAfter(page.now().plus(END_LEAD_TIME));
  }

  static Optional<TodoItem> of(PageContext page) {
    Visitor visitor = page.visitor();
    SignIn signIn = visitor.signIn();
    if (awaitsAdministrator(page)) {
      return Optional.of(item("todo.sign-in.unconfirmed"));
    }
    if (isEnding(page)) {
      return Optional.of(item("todo.sign-in.ending").withTime(signIn.endsAt()));
    }
    if (signIn.state() == SignIn.State.EXPIRED) {
      return Rights.holdsWatch(visitor, page.api())
          ? Optional.of(item("todo.sign-in.expired"))
          : Optional.empty();
    }
    if (isNear(signIn.expiresAt(), page) && losesRights(visitor, SignIn.State.EXPIRED)) {
      return Optional.of(item("todo.sign-in.expiring").withTime(signIn.expiresAt()));
    }
    if (signIn.state() == SignIn.State.ACTIVE && isNear(signIn.idleAt(), page)) {
      SignIn.State next =
          Rights.holdsWatch(visitor, page.api()) ? SignIn.State.IDLE_ON_WATCH : SignIn.State.IDLE;
      if (losesRights(visitor, next)) {
        return Optional.of(item("todo.sign-in.idling").withTime(signIn.idleAt()));
      }
    }
    return Optional.empty();
  }

  private static boolean isNear(Instant time, PageContext page) {
    return time.isAfter(page.now()) && !time.isAfter(page.now().plus(LEAD_TIME));
  }

  /** Ignores the right to make a key, which is all that a viewer's screen would lose. */
  private static boolean losesRights(Visitor visitor, SignIn.State next) {
    return Stream.of(Right.values())
        .filter(right -> right != Right.OWN_KEY)
        .anyMatch(right -> visitor.hasRight(right) && !next.retains(right));
  }

  private static TodoItem item(String titleKey) {
    return TodoItem.of(ItemKind.SIGN_IN_LAPSE, "sign-in:" + titleKey, null, Sentence.of(titleKey))
        .inSection(TodoSection.ACT_NOW);
  }
}
