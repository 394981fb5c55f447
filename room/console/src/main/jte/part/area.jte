<%-- Several lines of text under their label. A browser drops the first line break of a textarea. --%>
@import gg.jte.Content
@import hotline.console.page.Form
@param Form form
@param String name
@param Content label
@param int max = 2000
@param String preset = ""
<label class="stack tight">
  <span class="soft xs">${label}</span>
  <textarea name="${form.checkedFieldName(name)}" dir="auto" maxlength="${max}" required="${form.isRequired(name)}"
            aria-invalid="${form.ariaInvalid(name)}">${"\n" + form.fieldValue(name, preset)}</textarea>
  @template.part.note(name, form.note(name))
</label>
