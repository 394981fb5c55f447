<%-- Gives this party's account of an incident, or replaces it. --%>
@param hotline.console.page.PageContext page
@param String incident
@param boolean first
!{var form = page.form(hotline.api.request.IncidentRequest.Account.class, incident);}
@template.part.fold(form, page.text(first ? "incident.account.first" : "incident.account"), body = @`
  @template.part.area(form, "words", page.text("incident.our-version"))
  @if(!first)<p class="note">${page.text("incident.account.note")}</p>@endif
  <button class="btn big">${page.text("file.send")}</button>
`)
