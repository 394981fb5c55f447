<%-- Asks once before a broad flight is made exact, because that cannot be undone. --%>
@import hotline.console.notice.BroadText
@import hotline.console.notice.NoticePage
@import hotline.console.page.AlarmShapes
@param hotline.console.page.PageContext page
@param hotline.api.view.FlightViews.Notice notice
@param hotline.api.view.BroadViews.ExactPreview preview
!{var flight = hotline.console.present.FlightText.of(page, notice);}
!{var conflicts = NoticePage.conflictsOf(page, notice).stream().filter(each -> NoticePage.isOpen(page, each)).toList();}
!{boolean clears = preview.remaining().isEmpty() && preview.unknown().isEmpty();}
!{var form = page.form(hotline.api.request.NoticeRequest.MakeExact.class, notice.entity());}
<main class="page side" id="main">
  @template.part.pane("xm", BroadText.whatOthersWouldLearn(page), body = @`
    <p>${flight.summary()}</p>
    ${hotline.console.map.MapDrawing.createSmall(page, java.util.List.of(notice), conflicts).pane()}
  `)
  @template.part.pane("xq", page.text("broad.exact.ask", hotline.console.page.Format.isolateValue(flight.name())), body = @`
    <p id="exact-outcome"><b>${clears ? page.localise(preview.outcome()) : AlarmShapes.renderLabelledShape("p2", page.localise(preview.outcome()))}</b></p>
    <p>${page.localise(preview.disclosure())}</p>
    @template.part.form(form, css = "row", body = @`
      @template.part.hidden(form, "version", preview.version())
      @template.part.hidden(form, "answers", clears ? NoticePage.openConflictMessageId(conflicts) : "")
      <button class="btn big">${page.text("broad.exact")}</button>
      <a class="btn big" href="${page.noticeUrl(notice.entity())}">${page.text("broad.exact.keep")}</a>
    `)
  `)
</main>
