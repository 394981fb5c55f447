@import hotline.api.request.FileRequest
@param hotline.console.page.PageContext page
@param String item
!{var form = page.form(FileRequest.Retract.class, item);}
@template.part.fold(form, page.text("file.retract"), body = @`
  @template.part.field(form, "reason", page.text("file.reason"), required = true)
  <p class="note">${page.text("file.retract.note")}</p>
  <button class="btn big">${page.text("file.retract")}</button>
`)
