<%-- The third step: this party's first status. A suspension is ended on the status page, which shows its reason. --%>
@import hotline.api.request.StatusRequest
@import hotline.api.view.PartyState
@import hotline.console.status.StatusPage
@param hotline.console.page.PageContext page
@param hotline.console.start.FirstSteps steps
<p>${page.text("start.open.why")}</p>
@if(steps.ownState() == PartyState.UNKNOWN)
  !{var form = page.form(StatusRequest.State.class);}
  @template.part.form(form, body = @`
    @template.part.hidden(form, "after", StatusPage.newestOwnStatusId(page.view().partyStatus().statusDeclarations()))
    @template.part.button(form, "state", "IN_FORCE", page.text("status.restore"), "btn go big")
  `)
@else
  <p><a class="btn big" href="/status">${page.text("menu.status")}</a></p>
@endif
