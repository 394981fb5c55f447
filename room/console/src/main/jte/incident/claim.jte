<%-- A claim can also be made before there is an incident. --%>
@import hotline.console.page.Option
@import hotline.api.request.IncidentRequest
@import java.util.List
@param hotline.console.page.PageContext page
@param String incident = ""
@param List<Option> claims = java.util.List.of()
!{var claim = page.form(IncidentRequest.Claim.class);}
@template.part.fold(claim, page.text("incident.claim"), body = @`
  @template.part.hidden(claim, "incident", incident)
  @template.part.area(claim, "words", page.text("incident.claim.words"))
  @template.incident.eventFields(page, claim)
  @if(!claims.isEmpty())
    @template.part.select(claim, "narrows", page.text("file.narrows"), claims, page.text("page.none"))
  @endif
  <button class="btn big">${page.text("file.send")}</button>
`)
