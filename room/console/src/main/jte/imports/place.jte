<%-- Tells a form's action which items of which file are shown. --%>
@import hotline.console.page.Form
@import hotline.console.page.PageContext
@import hotline.api.query.ImportApi
@param PageContext page
@param Form form
@param ImportApi.ImportReview review
@template.part.hidden(form, "id", review.file())
@template.part.hidden(form, "find", page.submittedValue("find"))
@template.part.hidden(form, "aside", page.submittedValue("aside"))
@template.part.hidden(form, "first", page.submittedValue("first"))
