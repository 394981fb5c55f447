<%-- One of many options; "none" labels a first option without a value.
     If the wanted option is not offered, the officer must choose, because a browser would select the first one. --%>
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
!{String wanted = form.fieldValue(name, preset);}
!{boolean undecided = none == null && !(wanted.isEmpty() && preset.isEmpty()) && options.stream().noneMatch(each -> each.value().equals(wanted));}
<label class="stack tight">
  <span class="soft xs">${label}</span>
  <select name="${form.checkedFieldName(name)}" required="${undecided}">
    @if(undecided)<option value="" selected>${form.page().text("page.choose")}</option>@endif
    @if(none != null)<option value="">${none}</option>@endif
    @for(Option option : options)
      !{boolean chosen = option.value().equals(wanted);}
      <option value="${option.value()}" selected="${chosen}">${option.label()}</option>
    @endfor
  </select>
  @template.part.note(name, form.note(name))
</label>
