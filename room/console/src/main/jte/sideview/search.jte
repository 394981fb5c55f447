<%-- Searches for the moves of a conflict's own flight. "selection" is selected again afterwards. --%>
@import hotline.console.page.Form
@param hotline.console.page.PageContext page
@param hotline.api.view.FlightViews.Conflict conflict
@param String selection
@param String css
@param gg.jte.Content label
!{var form = Form.forAction(page, "/act/notices/" + conflict.ownEntity() + "/find-shift").withFields("do", "select");}
@template.part.form(form, css = "row", body = @`
  @template.part.hidden(form, "do", "here")
  @template.part.hidden(form, "select", selection)
  <button class="${css}">${label}</button>
`)
