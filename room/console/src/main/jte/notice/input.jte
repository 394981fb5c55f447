<%-- One line of the flight form, with its label and its read-back. --%>
@param gg.jte.Content label
@param String name
@param String value
@param hotline.console.page.FieldFeedback.Note note = null
@param gg.jte.Content example = null
@param int max = 100
<label>
  ${label}
  <input name="${name}" value="${value}" maxlength="${max}" dir="auto" autocomplete="off" placeholder="${example}"
         aria-invalid="${note != null && note.isError() ? "true" : null}">
  @template.part.note(name, note)
</label>
