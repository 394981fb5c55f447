<%-- The advice for a loss of separation, and where its first aircraft is. --%>
@import hotline.console.traffic.AlertAdvice
@import hotline.console.traffic.TrafficText
@param hotline.console.page.PageContext page
@param java.util.List<hotline.api.view.traffic.TrafficViews.Alert> alerts
@param java.util.Set<String> elsewhere
!{var detail = AlertAdvice.advisedAlertOf(alerts, page.api().alerts()::alert).orElse(null);}
@if(detail != null)
  !{var track = detail.first();}
  !{var ahead = detail.approach();}
  @if(ahead != null && detail.alert().closestApproach() != null && alerts.stream().allMatch(each -> hotline.console.traffic.PredictedPass.of(each).isEmpty()))
    <p class="miss">${page.text("todo.traffic.miss.straight", TrafficText.formatSeparation(detail.alert(), ahead.horizontalMm(), ahead.verticalFt()), ahead.at())}</p>
  @endif
  @for(var aircraft : AlertAdvice.otherDoubtfulAircraft(alerts, detail.alert()))
    <p class="advice"><b>${page.localise(aircraft.doubt().adviceFor(TrafficText.displayName(aircraft)))}</b></p>
  @endfor
  @template.traffic.coordinated(page, detail, elsewhere = elsewhere, facts = @`
    @if(track != null && track.latNanodegrees() != null && track.lngNanodegrees() != null)
      @template.part.fact(page.text("field.where"), TrafficText.describePlace(page, track))
    @endif
  `)
@endif
