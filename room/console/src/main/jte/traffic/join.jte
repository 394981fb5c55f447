<%-- Makes an aircraft a member of the flight that it flies with: one button for each aircraft. --%>
@import hotline.api.request.AlertRequest
@import hotline.api.request.Right
@import hotline.api.view.traffic.TrafficViews
@import hotline.console.page.Format
@import hotline.console.traffic.AlertAdvice
@import hotline.console.traffic.TrafficText
@param hotline.console.page.PageContext page
@param java.util.List<TrafficViews.Alert> alerts
@if(page.offers(Right.SPEAK))
  @for(var alert : TrafficText.oneAlertForEachJoinableAircraft(alerts))
    !{var joining = AlertAdvice.aircraftOf(alert, alert.joinable());}
    !{var other = joining == alert.first() ? alert.second() : alert.first();}
    @template.traffic.press(page, page.form(AlertRequest.Join.class, alert.number()), body = @`
      <button class="btn">
        <span>${page.text("formation.join", Format.isolateValue(TrafficText.displayName(joining)), Format.isolateValue(TrafficText.displayName(other)))}</span>
      </button>
    `)
  @endfor
@endif
