<%-- Tests the line, and counts the alarms of the last hour. --%>
@param hotline.console.page.PageContext page
!{var alarms = page.api().todo().recentAlarms();}
@template.part.pane("ws", page.text("todo.checks"), body = @`
  @template.todo.test(page, page.text("todo.test.why"))
  <p class="${alarms.count() > 6 ? "strong" : "soft"}" id="alarm-rate" data-live>
    ${page.text("todo.checks.rate", alarms.count())}
    @if(alarms.since() != null)${page.text("todo.checks.since", alarms.since())}@endif
  </p>
`)
