<%-- When and where something happened. --%>
@import hotline.console.page.Form
@param hotline.console.page.PageContext page
@param Form form
<div class="page two">
  @template.part.field(form, "from", page.text("file.from"), max = 40, required = true)
  @template.part.field(form, "to", page.text("file.to"), max = 40, required = true)
</div>
@template.part.field(form, "position", page.text("file.position"), max = 80)
@if(form.fields().contains("floor"))
  <div class="page two">
    @template.part.field(form, "floor", page.text("file.floor"), max = 24)
    @template.part.field(form, "ceiling", page.text("file.ceiling"), max = 24)
  </div>
@endif
