package hotline.console.call;

import hotline.api.view.CallViews.CallArrival;
import hotline.api.view.CallViews.CallPassage;
import hotline.api.view.CallViews.CallReception;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A sentence about speech that was late, unconfirmed or lost, which is shown under the player.
 *
 * @param fromMs the start of the passage, which equals {@code toMs} if the note has no position
 */
public record ReceptionNote(Html text, long fromMs, long toMs) {
  /** Returns the notes about a call, those about lost speech first. */
  public static List<ReceptionNote> of(CallDescription call) {
    PageContext page = call.page();
    List<ReceptionNote> losses = new ArrayList<>();
    List<ReceptionNote> passages = new ArrayList<>();
    for (CallReception each : page.api().calls().callReception(call.call().id())) {
      String speaker = Format.party(each.speaker());
      String listener = Format.party(each.listener());
      if (each.missingBytes() > 0) {
        losses.add(
            new ReceptionNote(
                page.text("call.reception.missing", speaker, each.missingBytes()), 0, 0));
      }
      if (each.skippedMs() > 0) {
        losses.add(
            new ReceptionNote(
                page.text("call.reception.skipped", listener, speaker, time(each.skippedMs())),
                0,
                0));
      }
      for (CallPassage passage : each.doubtful()) {
        passages.add(
            new ReceptionNote(
                describe(page, listener, speaker, passage), passage.fromMs(), passage.toMs()));
      }
    }
    losses.addAll(passages);
    return losses;
  }

  private static Html describe(
      PageContext page, String listener, String speaker, CallPassage passage) {
    Html from = time(passage.fromMs());
    Html to = time(passage.toMs());
    Long arrivedByMs = passage.arrivedByMs();
    if (arrivedByMs != null) {
      return page.text("call.reception.late", listener, speaker, from, to, time(arrivedByMs));
    }
    return passage.arrival() == CallArrival.AFTER_CALL
        ? page.text("call.reception.after-call", listener, speaker, from, to)
        : page.text("call.reception.unconfirmed", listener, speaker, from, to);
  }

  /** Formats a time as a player does, but with hundredths of a second. */
  private static Html time(long ms) {
    return Format.isolateValue(
        String.format(Locale.ROOT, "%d:%05.2f", ms / 60_000, ms % 60_000 / 1_000.0));
  }
}
