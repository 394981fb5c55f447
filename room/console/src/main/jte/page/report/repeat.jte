<%-- Chooses the flights of a day that are to be repeated, and their date. The import's review follows. --%>
@import hotline.api.view.LineAction
@import hotline.console.page.Form
@import hotline.console.page.Format
@import hotline.console.report.ReportPage
@param hotline.console.page.PageContext page
!{var view = ReportPage.of(page);}
!{var report = view.report();}
!{var form = Form.forAction(page, "/act/import").withFields("do", "day", "on");}
<main class="page" id="main" data-updates="${ReportPage.FRAME_URL}">
  @template.part.refused(page, LineAction.DECLARE, page.permissions())
  @template.report.day(page, view, ReportPage.REPEAT_PATH)
  @if(report != null && report.flights().isEmpty())
    <p class="soft">${page.text("repeat.no-flights", report.day())}</p>
  @elseif(report != null)
    @template.part.pane("repeat", page.localise(Format.date(ReportPage.startOf(report))), body = @`
      @template.part.form(form, body = @`
        @template.part.hidden(form, "do", "repeat")
        @template.part.hidden(form, "day", report.day())
        <div class="row">
          <label class="row nowrap">
            ${page.text("repeat.on")}
            <input name="on" size="12" maxlength="20" dir="ltr" value="${form.fieldValue("on", ReportPage.usualDateOfCopies(report).toString())}" required>
          </label>
          <button class="btn go">${page.text("repeat.review")}</button>
        </div>
        <p class="soft">${page.text("repeat.help")}</p>
        <div class="fields">
          @for(var flight : report.flights())
            <label class="row nowrap">
              <input type="checkbox" name="flight" value="${flight.entity()}" checked="${ReportPage.isTicked(page, flight.entity())}">
              <b>${Format.userText(flight.name())}</b>
              ${page.localise(Format.timeToTheMinute((flight.planned() == null ? flight.declared() : flight.planned()).start(), ReportPage.startOf(report)))}
            </label>
          @endfor
        </div>
      `)
    `)
  @endif
</main>
