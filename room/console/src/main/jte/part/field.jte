<%-- One line of text under its label. --%>
@import gg.jte.Content
@import hotline.console.page.Form
@param Form form
@param String name
@param Content label
@param int max = 500
@param boolean required = false
@param String preset = ""
<label class="stack tight">
  <span class="soft xs">${label}</span>
  <input name="${form.checkedFieldName(name)}" value="${form.fieldValue(name, preset)}" maxlength="${max}" dir="auto"
         required="${required}" aria-invalid="${form.ariaInvalid(name)}">
  @template.part.note(name, form.note(name))
</label>
