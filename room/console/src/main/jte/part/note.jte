<%-- Beside a field: what was understood, or what is wrong. check.js renews it while the officer types. --%>
@import hotline.console.page.Texts
@param String name
@param hotline.console.page.FieldFeedback.Note note
@if(note == null)
  <output data-note="${name}"></output>
@elseif(note.isError() && !hotline.api.input.PlaceReader.candidatesIn(note.text()).isEmpty())
  <output data-note="${name}" class="bad">@template.part.placeChoices(note.text())</output>
@else
  <output data-note="${name}" class="${note.isError() ? "bad" : null}">${Texts.localise(note.text())}</output>
@endif
