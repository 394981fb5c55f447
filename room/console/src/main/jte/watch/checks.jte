<%-- Tests the line, and counts the alarms of the last hour. --%>
@import hotline.api.view.MessageAlarm
@import java.time.Duration
@param hotline.console.page.PageContext page
!{long alarms = page.api().messages().messages(200).stream()
    .filter(each -> each.alarm() != MessageAlarm.NONE && each.signed().isAfter(page.now().minus(Duration.ofHours(1))))
    .count();}
@template.part.pane("ws", page.text("todo.checks"), body = @`
  @template.todo.test(page, page.text("todo.test.why"))
  <p class="${alarms > 6 ? "strong" : "soft"}">${page.text("todo.checks.rate", alarms)}</p>
`)
