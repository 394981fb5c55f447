<%-- The button that starts a call to one party. --%>
@import hotline.api.request.CallRequest
@import hotline.api.request.Right
@param hotline.console.page.PageContext page
@param String party
@param gg.jte.Content label
@param String css = "btn big"
@if(page.may(Right.URGENT))
  !{var form = page.form(CallRequest.RingParty.class);}
  @template.part.form(form, css = "call-ring commits", body = @`
    @template.part.hidden(form, "party", party)
    @template.message.post(form)
    <button class="${css}" data-call-action="ring"><span>${label}</span></button>
  `)
@endif
