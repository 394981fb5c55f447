<%-- For the page of a message. --%>
@import hotline.console.incident.CaseOptions
@import hotline.api.request.CaseRequest
@param hotline.console.page.PageContext page
@param String message
!{var form = page.form(CaseRequest.HandOff.class, message);}
@template.part.pane("mh", page.text("group.hand-off.heading"), body = @`
  @template.part.fold(form, page.text("group.hand-off"), body = @`
    @template.part.select(form, "file", page.text("group.hand-off.case"), CaseOptions.caseOptions(page), page.text("page.none"))
    @template.part.field(form, "words", page.text("file.reason"))
    <button class="btn big">${page.text("file.send")}</button>
  `)
`)
