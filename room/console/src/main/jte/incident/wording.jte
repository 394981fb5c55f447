<%-- Proposes a fact or a finding. --%>
@import gg.jte.Content
@import hotline.console.page.Form
@param hotline.console.page.PageContext page
@param Form form
@param Content heading
@template.part.fold(form, heading, body = @`
  @template.part.area(form, "words", page.text("motion.words"))
  @template.part.field(form, "refers", page.text("motion.refers"), max = 1000)
  <button class="btn big">${page.text("file.send")}</button>
`)
