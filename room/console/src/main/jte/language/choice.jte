<%-- Chooses the language of this browser. --%>
@import hotline.console.page.Form
@param hotline.console.page.PageContext page
@template.part.pane("wl", page.text("languages.heading"), body = @`
  @template.part.form(Form.forAction(page, "/act/language"), body = @`@template.language.buttons()`, css = "row")
  <p>${page.text("languages.about")} <a href="/phrases">${page.text("phrases.title")}</a></p>
`)
