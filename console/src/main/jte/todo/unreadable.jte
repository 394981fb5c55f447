<%-- A STOP or DISTRESS that is correctly signed, but cannot be read. --%>
@import hotline.api.request.MessageRequest
@import hotline.api.request.Right
@param hotline.console.page.PageContext page
@param hotline.api.view.Views.Trouble warning
<p>${page.localise(warning.sentence())}</p>
@template.message.call(page, warning.id().subject())
