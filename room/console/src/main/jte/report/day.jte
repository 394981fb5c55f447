<%-- Chooses the day of a report. --%>
@import hotline.console.report.ReportPage
@param hotline.console.page.PageContext page
@param ReportPage view
@param String path
<form class="row" method="get" action="${path}">
  <label class="row nowrap">
    ${page.text("report.day")}
    <input name="day" size="12" maxlength="20" dir="ltr" value="${view.report() == null ? null : view.report().day()}" required>
  </label>
  <button class="btn">${page.text("replay.show")}</button>
  <a class="btn" href="${path + "?day=yesterday"}">${page.text("report.yesterday")}</a>
</form>
@if(view.problem() != null)<p class="motion p2" role="alert">${page.localise(view.problem())}</p>@endif
