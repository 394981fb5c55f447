<%-- Asks once before suspending. The form carries what was typed. --%>
@import hotline.console.page.ConditionFields
@import hotline.console.page.Form
@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@param hotline.console.page.PageContext page
@param Form form
!{var typed = page.request();}
!{var scope = ConditionFields.readScope(typed);}
!{var from = form.note("effective");}
<div class="wide" id="confirm">
  @template.part.pane("fc", AlarmShapes.renderLabelledShape("p2", page.text("status.confirm", ConditionFields.describeScope(scope))), body = @`
    <dl class="kv">
      @template.part.fact(page.text("status.from"), value = from == null
        ? page.text("field.now") : page.localise(from.text()))
      <dt>${page.text("condition.title")}</dt>
      <dd>@template.status.condition(page, ConditionFields.readCondition(typed))</dd>
    </dl>
    @if(!typed.formField("words").isBlank())<blockquote>${Format.userText(typed.formField("words"))}</blockquote>@endif
    @template.status.effects(page, wholeLine = scope == null)
    <p>${page.text("status.outside.limit")}</p>
    @template.part.form(form, css = "row", body = @`
      @for(String name : form.fields().stream().sorted().toList())
        @template.part.hidden(form, name, typed.formField(name))
      @endfor
      @template.part.button(form.withFields("do"), "do", "confirm", page.text("status.confirm.yes"))
      @template.part.button(form.withFields("do"), "do", "edit", page.text("status.confirm.no"))
    `)
  `)
</div>
