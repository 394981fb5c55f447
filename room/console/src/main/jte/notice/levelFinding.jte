<%-- What is known about a flight and the allocated levels. Only a certain finding is marked. --%>
@import hotline.api.view.LevelFinding
@import hotline.console.page.AlarmShapes
@param hotline.console.page.PageContext page
@param LevelFinding finding
@if(finding.result() == LevelFinding.Result.INSIDE)
  <p id="allocation">${AlarmShapes.renderLabelledShape("p3", page.localise(finding.words()))}</p>
@else
  <p id="allocation">${page.localise(finding.words())}</p>
@endif
