<%-- Answers a request to move with UNABLE. If the other party has not been asked yet, the node then asks it. --%>
@import hotline.api.request.MessageRequest
@param hotline.console.page.PageContext page
@param hotline.console.sideview.ConflictProfile profile
@param String css
@param gg.jte.Content label
!{var form = page.form(MessageRequest.Answer.class, profile.conflict().conflictMessageIdForThisParty()).withId("ask");}
@template.part.form(form, css = "commits", body = @`
  @template.part.hidden(form, "version", profile.own().version())
  @template.part.button(form, "word", "UNABLE", label, css)
`)
