<%-- Applies a move. The node checks it again, and refuses it if the flight has been amended since. --%>
@import hotline.api.request.NoticeRequest
@import hotline.console.notice.NoticePage
@param hotline.console.page.PageContext page
@param hotline.console.sideview.ConflictProfile profile
@param hotline.api.view.FlightMoves.SuggestedMove move
@param String css
@param gg.jte.Content label
!{var shift = page.form(NoticeRequest.Shift.class, profile.own().entity()).withFields("feet").withId("found");}
@template.part.form(shift, css = "commits", body = @`
  @template.part.hidden(shift, "version", profile.own().version())
  @template.part.hidden(shift, "answers", NoticePage.openConflictMessageId(java.util.List.of(profile.conflict())))
  @template.part.hidden(shift, "onlyIfClear", "yes")
  @template.part.hidden(shift, "feet", move.feet())
  @template.part.hidden(shift, "seconds", move.seconds())
  <button class="${css}">${label}</button>
`)
