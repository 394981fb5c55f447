<%-- The fields for a place and its heights. --%>
@import hotline.console.page.Form
@param Form form
@template.part.field(form, "position", form.page().text("message.form.position"), max = 80)
<div class="page two">
  @template.part.field(form, "floor", form.page().text("message.form.floor"), max = 20)
  @template.part.field(form, "ceiling", form.page().text("message.form.ceiling"), max = 20)
</div>
