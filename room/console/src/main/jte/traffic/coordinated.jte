<%-- The advice that both parties can follow at once, for our aircraft first. --%>
@import hotline.api.view.traffic.AdviceEffect
@import hotline.api.view.traffic.AlertState
@import hotline.console.traffic.AlertAdvice
@import hotline.console.traffic.TrafficText
@param hotline.console.page.PageContext page
@param hotline.api.view.traffic.AlertViews.Detail detail
!{var alert = detail.alert();}
!{var doubtful = AlertAdvice.doubtfulAircraft(alert);}
@for(var aircraft : doubtful)
  <span class="advice"><b>${page.localise(aircraft.doubt().adviceFor(TrafficText.displayName(aircraft)))}</b></span>
@endfor
@for(var each : AlertAdvice.coordinated(detail))
  !{var aircraft = AlertAdvice.aircraftOf(alert, each.aircraft());}
  !{String name = TrafficText.displayName(aircraft);}
  !{var advice = each.advice();}
  @if(!aircraft.own() && (alert.first().own() || alert.second().own()))
    <span class="expected">
      @if(advice == null)
        ${each.caution() == null ? page.text("traffic.expected.nothing", name) : page.localise(each.caution())}
      @else
        ${page.text("traffic.expected", name, advice.words())}
      @endif
    </span>
  @else
    <span class="advice">
      @if(each.withdrawn() != null)<strong>${page.text("traffic.advice.changed", each.since(), each.withdrawn(), each.reason())}</strong>@endif
      @if(advice == null)
        <b>${each.caution() == null ? page.text("traffic.advice.nothing-safe", name) : page.localise(each.caution())}</b>
      @else
        <b>${page.text(aircraft.own() ? "traffic.advice.own" : "traffic.advice.not-own", name, advice.words())}</b>
        @if(aircraft.formation() != null && !alert.first().formationOrId().equals(alert.second().formationOrId()))
          <b>${page.text("formation.advice")}</b>
        @endif
        @if(each.caution() != null)<b>${page.localise(each.caution())}</b>@endif
        @if(advice.effect() != AdviceEffect.SOLVES)${page.text("traffic.advice.partial")}@endif
        @for(var harm : TrafficText.describeSideEffects(page, advice)) · <b>${harm}</b>@endfor
      @endif
    </span>
  @endif
@else
  @if(doubtful.isEmpty() && alert.state() != AlertState.PAST)
    <span class="advice"><b>${page.text("traffic.advice.none")}</b></span>
  @endif
@endfor
@if(!AlertAdvice.coordinated(detail).isEmpty())<span class="expected">${page.text("traffic.advice.cockpit")}</span>@endif
