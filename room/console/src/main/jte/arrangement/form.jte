<%-- One of the three forms of a proposal. --%>
@import hotline.api.view.ArrangementViews.ArrangementForm
@param hotline.console.page.Form form
@param hotline.api.view.FlightViews.Conflict conflict
@param ArrangementForm method
@param gg.jte.Content fields
@template.part.form(form, body = @`
  @template.part.hidden(form, "separation", method)
  ${fields}
  <p><button class="btn big">${form.page().text("arrangement.propose", hotline.console.page.Format.party(conflict.otherParty()))}</button></p>
`)
