<%-- The error for an ambiguous place, with a button for each candidate; see places.js. --%>
@import hotline.api.input.PlaceReader
@import hotline.console.page.Texts
@param hotline.text.Sentence text
<span>${Texts.localise(PlaceReader.withoutCandidates(text))}</span>
<span class="place-choices">
  @for(var candidate : PlaceReader.candidatesIn(text))
    <button type="button" class="btn" data-typed="${candidate.typed()}" data-place="${candidate.text()}">${Texts.localise(candidate.description())}</button>
  @endfor
</span>
