<%-- The fields that say who acts. For an empty officer the node takes the name in its settings. --%>
@import hotline.console.page.Form
@import hotline.api.view.MessagingViews
@param Form form
@template.part.hidden(form, "post", form.page().currentPost().map(MessagingViews.Watch::post).orElse(""))
@if(form.page().visitor().officer() == null)
  @template.part.hidden(form, "officer", form.page().currentPost().map(MessagingViews.Watch::officer).orElse(""))
@endif
