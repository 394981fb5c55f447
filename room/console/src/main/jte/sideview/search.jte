<%-- Searches for the moves of a conflict's own flight. "origin" is "card" in the list, and "here" in the side view. --%>
@import hotline.console.page.Form
@param hotline.console.page.PageContext page
@param hotline.api.view.FlightViews.Conflict conflict
@param String origin
@param String css
@param gg.jte.Content label
!{var form = Form.forAction(page, "/act/notices/" + conflict.ownEntity() + "/find-shift").withFields("do", "select");}
@template.part.form(form, css = "row", body = @`
  @template.part.hidden(form, "do", origin)
  @template.part.hidden(form, "select", hotline.console.conflict.ConflictText.selectionKey(conflict))
  <button class="${css}">${label}</button>
`)
