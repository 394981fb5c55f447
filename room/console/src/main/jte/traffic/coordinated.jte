<%-- The advice that both parties can follow at once, for our aircraft first. "facts" are further fields.
     The tracks in "elsewhere" get their advice on other cards. --%>
@import hotline.console.traffic.AlertAdvice
@import hotline.console.traffic.TrafficText
@import hotline.api.view.traffic.AlertState
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.traffic.AlertViews.Detail detail
@param gg.jte.Content facts = null
@param java.util.Set<String> elsewhere = java.util.Set.of()
!{var alert = detail.alert();}
!{var doubtful = AlertAdvice.doubtfulAircraft(alert);}
!{boolean passed = hotline.console.traffic.AfterThePass.areMovingApart(detail);}
!{var coordinated = AlertAdvice.coordinated(detail).stream().filter(each -> !passed).toList();}
!{var theirs = coordinated.stream().filter(each -> AlertAdvice.isForOtherSide(alert, each)).toList();}
@if(passed)
  <p class="advice"><b>${page.text("traffic.advice.passed")}</b></p>
  @for(var each : AlertAdvice.coordinated(detail).stream().filter(one -> !AlertAdvice.isForOtherSide(alert, one)).toList())
    @if(hotline.console.traffic.AfterThePass.mustStillCancel(each))<p class="advice">${page.text("traffic.advice.changed", each.since(), each.withdrawn(), each.reason())}</p>@endif
    @if(each.call() == null && each.caution() != null)<p class="advice"><b>${page.localise(each.caution())}</b></p>@endif
  @endfor
@endif
@for(var aircraft : doubtful)
  <p class="advice"><b>${page.localise(aircraft.doubt().adviceFor(TrafficText.displayName(aircraft)))}</b></p>
@endfor
@for(var each : coordinated.stream().filter(one -> !theirs.contains(one) && !elsewhere.contains(one.aircraft())).toList())
  @if(each.call() != null)
    @template.part.say(page, page.localise(AlertAdvice.labelOf(each.call())), AlertAdvice.cautionsOf(alert, each.advice(), each.call()), each.call().phrase())
  @else
    !{String name = TrafficText.displayName(AlertAdvice.aircraftOf(alert, each.aircraft()));}
    <p class="advice">
      @if(each.withdrawn() != null)<strong>${page.text("traffic.advice.changed", each.since(), each.withdrawn(), each.reason())}</strong>@endif
      <b>${each.caution() == null ? page.text("traffic.advice.nothing-safe", name) : page.localise(each.caution())}</b>
    </p>
  @endif
@endfor
@if(!passed && coordinated.isEmpty() && doubtful.isEmpty() && alert.state() != AlertState.PAST)
  <p class="advice"><b>${page.text("traffic.advice.none")}</b></p>
@endif
<dl class="facts secondary">
  @for(var each : theirs)
    <dt>${Format.isolateValue(TrafficText.displayName(AlertAdvice.aircraftOf(alert, each.aircraft())))}</dt>
    <dd class="expected">
      @if(each.call() != null)
        ${page.text("traffic.other.may", each.call().manoeuvre())}
      @else
        ${each.caution() == null ? page.text("traffic.other.nothing") : page.localise(each.caution())}
      @endif
    </dd>
  @endfor
  ${facts}
</dl>
