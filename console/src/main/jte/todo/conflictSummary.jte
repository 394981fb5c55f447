<%-- The levels and the place of a conflict. --%>
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.FlightViews.Conflict conflict
${Format.roundedBand(conflict.overlapBand())} ·
@if(conflict.place() == null)
  ${page.text("todo.conflict.possible", Format.party(conflict.otherParty()))}
@else
  ${page.localise(page.describePosition(conflict.place().latNanodegrees(), conflict.place().lngNanodegrees()))}
@endif
