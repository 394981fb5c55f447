package hotline.console;

import hotline.api.query.LineView;
import hotline.api.query.PermissionApi;
import hotline.api.request.StatusRequest;
import hotline.api.view.LineAction;
import hotline.api.view.Permissions;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Allows everything, apart from what a test restricts. {@code OfferedActionsTest} uses the real
 * rules.
 */
public final class FakePermissions implements PermissionApi {
  public final Map<LineAction, Permissions.Grant> grants = new ConcurrentHashMap<>();
  public final List<String> departed = new CopyOnWriteArrayList<>();
  private final LineView line;

  FakePermissions(LineView line) {
    this.line = line;
    EnumSet.allOf(LineAction.class).forEach(each -> grants.put(each, Permissions.Grant.YES));
  }

  @Override
  public Permissions onLine() {
    return new Permissions(
        grants, Sentence.of("status.move-limits", 2_000, Duration.ofMinutes(10)));
  }

  @Override
  public Permissions forFlight(String entity) {
    return onLine();
  }

  @Override
  public Permissions ifSuspended() {
    return Permissions.NONE;
  }

  @Override
  public List<StatusRequest.Verb> responsesTo(String offer) {
    return line.restorationOffers().offers().stream()
            .anyMatch(each -> each.id().equals(offer) && each.own())
        ? List.of(StatusRequest.Verb.WITHDRAW)
        : List.of(StatusRequest.Verb.ACCEPT, StatusRequest.Verb.REFUSE);
  }

  @Override
  public List<String> departedParties() {
    return List.copyOf(departed);
  }
}
