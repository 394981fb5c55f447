package hotline.console.record;

import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.console.message.MessageText;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import java.util.List;
import java.util.Optional;

/**
 * The entries on one page of the record, starting at the parameter {@code firstIndex}, or by
 * default the newest ones.
 */
public record EntryRange(long firstIndex, long recordSize, List<Views.Entry> entries) {
  private static final int ROWS_PER_PAGE = 40;

  public static EntryRange of(PageContext page) {
    long recordSize = page.line().record().size();
    String typed = page.request().queryParameter("from");
    long wanted = typed.matches("[0-9]{1,15}") ? Long.parseLong(typed) : recordSize - ROWS_PER_PAGE;
    long firstIndex = Math.clamp(wanted, 0, Math.max(0, recordSize - 1));
    return new EntryRange(
        firstIndex, recordSize, page.api().record().entries(firstIndex, ROWS_PER_PAGE).reversed());
  }

  /** Returns an entry's kind. The record stores liftings and the signals of calls as WARNINGs. */
  public static Html kindName(PageContext page, Views.Entry entry) {
    return Optional.of(entry)
        .filter(each -> each.kind().equals(MessageKind.WARNING.word()))
        .flatMap(each -> page.api().messages().message(each.id()))
        .map(message -> new MessageText(page, message))
        .filter(text -> text.isLifting() || text.isCallSignal())
        .map(MessageText::kindName)
        .orElseGet(() -> Format.isolateValue(entry.kind()));
  }

  public long previousPageStart() {
    return Math.max(0, firstIndex - ROWS_PER_PAGE);
  }

  public long nextPageStart() {
    return firstIndex + ROWS_PER_PAGE;
  }
}
