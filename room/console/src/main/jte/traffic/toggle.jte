<%-- A button that switches one warning or sound. --%>
@import hotline.api.request.BoundaryRequest
@param hotline.console.page.PageContext page
@param hotline.api.view.BoundaryViews.BoundaryWatch watch
@param String subject
@param boolean on
@param gg.jte.Content label
!{var form = page.form(BoundaryRequest.SwitchWatch.class);}
@template.traffic.press(page, form, body = @`
  @template.part.hidden(form, "watch", watch)
  @template.part.hidden(form, "subject", subject)
  @template.part.button(form, "on", on ? "yes" : "", label, "btn")
`)
