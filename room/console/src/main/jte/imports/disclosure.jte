<%-- The form that makes the new flights of a file broad, or exact again. Its button is in bar.jte. --%>
@import hotline.api.query.ImportApi
@import hotline.console.notice.BroadText
@param hotline.console.page.PageContext page
@param hotline.console.page.Form form
@param ImportApi.ImportReview review
@template.part.form(form, id = "import-disclosure", css = "hide", explain = false, body = @`
  @template.imports.place(page, form, review)
  @template.part.hidden(form, "do", "map")
  <input type="hidden" name="map-${ImportApi.DISCLOSURE_SETTING_NAME}" value="${BroadText.choice(!BroadText.choiceOf(review).equals(BroadText.BROAD))}">
`)
