<%-- One of many options; "none" labels a first option without a value. --%>
@import gg.jte.Content
@import hotline.console.page.Form
@import hotline.console.page.Option
@import java.util.List
@param Form form
@param String name
@param Content label
@param List<Option> options
@param Content none = null
@param String preset = ""
<label class="stack tight">
  <span class="soft xs">${label}</span>
  <select name="${form.checkedFieldName(name)}">
    @if(none != null)<option value="">${none}</option>@endif
    @for(Option option : options)
      !{boolean chosen = option.value().equals(form.fieldValue(name, preset));}
      <option value="${option.value()}" selected="${chosen}">${option.label()}</option>
    @endfor
  </select>
  @template.part.note(name, form.note(name))
</label>
