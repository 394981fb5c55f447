<%-- Ends a flight after a confirmation, because the record cannot undo that. The key closes the
     confirmation if another officer amends the flight meanwhile. --%>
@import hotline.api.view.NoticeStatus
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.console.present.FlightText flight
@param String css
<details class="confirm end-flight" data-key="end-${flight.notice().version()}">
  <summary class="${css}">${page.text("flight.end")}</summary>
  <div class="stack tight">
    <p>${page.text("flight.end.effect", Format.isolateValue(flight.name()))}</p>
    @template.notice.state(page, flight.notice(), NoticeStatus.ENDED, page.text("flight.end.yes", Format.isolateValue(flight.name())), "btn big")
  </div>
</details>
