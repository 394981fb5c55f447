<%-- The answer to check.js. --%>
@param hotline.console.page.FieldFeedback notes
@param gg.jte.Content verdict
@for(var each : notes.notesByField().entrySet())
  @template.part.note(each.getKey(), each.getValue())
@endfor
${verdict}
