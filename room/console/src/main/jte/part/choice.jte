<%-- One of a few options, all in sight. --%>
@import gg.jte.Content
@import hotline.console.page.Form
@import hotline.console.page.Option
@import java.util.List
@param Form form
@param String name
@param Content label
@param List<Option> options
@param String preset = ""
<fieldset>
  <legend class="soft xs">${label}</legend>
  <div class="choice fit">
    @for(Option option : options)
      !{boolean chosen = option.value().equals(form.fieldValue(name, preset));}
      <label>
        <input type="radio" name="${form.checkedFieldName(name)}" value="${option.value()}" required checked="${chosen}">
        <b>${option.label()}</b>
      </label>
    @endfor
  </div>
  @template.part.note(name, form.note(name))
</fieldset>
