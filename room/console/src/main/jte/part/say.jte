<%-- What to tell a pilot, as one field that can be read out. Its cautions stand directly above it. --%>
@import hotline.console.page.AlarmShapes
@param hotline.console.page.PageContext page
@param gg.jte.Content label
@param java.util.List<hotline.text.Sentence> cautions
@param hotline.text.Sentence phrase
<div class="whole advice pilot-call">
  <p class="note">${label}</p>
  @for(var caution : cautions)<p class="caution">${AlarmShapes.renderShape("p2")} ${page.localise(caution)}</p>@endfor
  <p class="phrase">${page.localise(phrase)}</p>
</div>
