package hotline.node.service.plan;

import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.node.base.Micros;
import hotline.node.service.common.SigningContext;
import hotline.record.cbor.Decoded;
import hotline.record.statement.Statement;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lists this party's flights. When the planner moves one flight, it must keep that flight clear of
 * these.
 */
final class OwnTraffic {
  private OwnTraffic() {}

  /** Returns this party's recorded notices that have not ended. */
  static List<Notice> recordedNotices(SigningContext context) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    return context.read(state ->
        state.notices().liveNotices().stream()
            .filter(each -> each.party().equals(context.party()))
            .filter(each -> each.mode() == context.config().mode() && each.endUs() >= nowUs)
            .toList());
  }

  /**
   * Returns the extents of this party's recorded notices that have not ended, and of its notices
   * that are still waiting in the outbox.
   */
  static SortedMap<NoticeRef, Extents> extentsByNotice(SigningContext context) {
    SortedMap<NoticeRef, Extents> all = new TreeMap<>();
    // Read the outbox before the record, so that a notice that is recorded between the two reads is
    // not missed.
    for (Statement each : context.outbox().waitingStatements()) {
      if (each.header().kind() == Kind.NOTICE.code()
          && Body.decode(Kind.NOTICE, each.content())
              instanceof Decoded.Value<Body>(NoticeBody.Declare waiting)) {
        all.put(new NoticeRef(waiting.entity(), waiting.version()), new Extents(waiting.extents()));
      }
    }
    recordedNotices(context)
        .forEach(each -> all.put(each.versionRef(), new Extents(each.extents())));
    return all;
  }
}
