<%-- What to tell a pilot. The box contains only the words to be read out, and the cautions stand above it. --%>
@import hotline.console.page.AlarmShapes
@param hotline.console.page.PageContext page
@param gg.jte.Content label
@param java.util.List<hotline.text.Sentence> cautions
@param hotline.text.Sentence phrase
<div class="whole advice to-pilot">
  @for(var caution : cautions)<p class="caution">${AlarmShapes.renderShape("p2")} ${page.localise(caution)}</p>@endfor
  @if(hotline.alarms.SpokenLevels.needsQnh(phrase))<p class="caution">${AlarmShapes.renderShape("p3")} ${page.text("say.qnh")}</p>@endif
  <p class="note">${label}</p>
  <div class="pilot-call"><p class="phrase">${page.localise(phrase)}</p></div>
</div>
