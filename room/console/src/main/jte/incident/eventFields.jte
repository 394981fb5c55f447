<%-- When and where something happened. --%>
@import hotline.console.page.Form
@param hotline.console.page.PageContext page
@param Form form
@param java.util.Map<String, String> presets = java.util.Map.of()
<div class="page two">
  @template.part.field(form, "from", page.text("file.from"), max = 40, required = true, preset = presets.getOrDefault("from", ""))
  @template.part.field(form, "to", page.text("file.to"), max = 40, required = true, preset = presets.getOrDefault("to", ""))
</div>
@template.part.field(form, "position", page.text("file.position"), max = 80, preset = presets.getOrDefault("position", ""))
@if(form.fields().contains("floor"))
  <div class="page two">
    @template.part.field(form, "floor", page.text("file.floor"), max = 24, preset = presets.getOrDefault("floor", ""))
    @template.part.field(form, "ceiling", page.text("file.ceiling"), max = 24, preset = presets.getOrDefault("ceiling", ""))
  </div>
@endif
