<%-- The short name of a route. The levels of an own flight are in its panel, and here only for a screen reader. --%>
@import hotline.console.present.RouteName
@param hotline.console.page.PageContext page
@param hotline.console.present.FlightText flight
<td class="where">
  <span>${page.localise(RouteName.of(page, flight))}</span>
  <span class="${flight.notice().own() ? "hide" : null}">· ${flight.levels()} · ${flight.notice().category()}</span>
</td>
