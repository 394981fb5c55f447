package hotline.node.service.notice;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.line.notice.Notice;
import hotline.node.outbox.Outbox;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads this party's statements about flights that wait in the outbox. */
public final class WaitingNotices {
  private static final Set<Long> KINDS =
      Set.of(
          (long) Kind.NOTICE.code(),
          (long) Kind.NOTICE_STATE.code(),
          (long) Kind.NOTICE_END.code());

  private WaitingNotices() {}

  /** Returns those about one flight, in the order in which they were signed. */
  public static List<NoticeBody> of(Outbox outbox, EntityId flight) {
    return all(outbox).filter(each -> each.entity().equals(flight)).toList();
  }

  /** Returns the flights about which a statement is waiting. */
  public static Set<EntityId> flightsIn(Outbox outbox) {
    return all(outbox).map(NoticeBody::entity).collect(Collectors.toSet());
  }

  private static Stream<NoticeBody> all(Outbox outbox) {
    return outbox.waitingStatements().stream()
        .filter(each -> KINDS.contains((long) each.header().kind()))
        .flatMap(each -> Body.of(each, NoticeBody.class).stream());
  }

  /** Returns the latest version of a flight that has been signed, which may wait in the outbox. */
  public static NoticeRef latestVersionOf(Outbox outbox, Notice recorded) {
    return new NoticeRef(
        recorded.entity(),
        of(outbox, recorded.entity()).stream()
            .filter(NoticeBody.Declare.class::isInstance)
            .mapToLong(NoticeBody::version)
            .reduce(recorded.version(), Math::max));
  }
}
