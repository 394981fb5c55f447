<%-- One alert: what is wrong, what helps (for our aircraft first), the WARNING, then the rest. --%>
@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.console.traffic.AlertAdvice
@import hotline.console.traffic.TrafficText
@import hotline.api.view.traffic.AdviceEffect
@import hotline.api.request.AlertRequest
@import hotline.api.view.traffic.AlertViews
@import java.util.List
@param hotline.console.page.PageContext page
@param AlertViews.Detail detail
!{var alert = detail.alert();}
!{var near = detail.approach();}
<main class="page" id="main">
  @template.part.pane("aln", TrafficText.stateLabel(page, alert), live = "al-now", body = @`
    <p class="headline">
      @template.traffic.aircraft(page, alert.first()) · @template.traffic.aircraft(page, alert.second())
    </p>
    ${TrafficText.describeHeightComparison(page, alert)}
    <div>@template.traffic.coordinated(page, detail)</div>
    <dl class="facts">
      <dt>${page.text("traffic.begins")}</dt><dd>${TrafficText.formatLossStart(page, alert)}</dd>
      <dt>${page.text("traffic.closest")}</dt><dd>${TrafficText.formatSeparation(alert, alert.closestMm(), alert.closestFt())}</dd>
      <dt>${page.text("traffic.ahead")}</dt>
      @if(near == null)
        <dd>${page.text("traffic.ahead.unknown")}</dd>
      @else
        <dd>${TrafficText.formatSeparation(alert, near.horizontalMm(), near.verticalFt())} · ${page.time(near.at())}</dd>
      @endif
      !{var minima = detail.minima();}
      @if(minima != null)<dt>${page.text("minima.title")}</dt><dd>${page.localise(minima.text())}</dd>@endif
      <dt>${page.text("traffic.why")}</dt><dd>${page.word("alert.cause", alert.cause())}</dd>
      @template.part.fact(page.text("traffic.radio"), detail.frequencies().isEmpty() ? null
        : page.localise(detail.frequencies()))
    </dl>
    <p><a class="btn" href="/?view=map&amp;select=alert:${alert.number()}">${page.text("search.on-map")}</a></p>
  `, aside = page.text("traffic.as-of", detail.at()))
  <div id="al-advice" data-live>
    @if(alert.state() != hotline.api.view.traffic.AlertState.PAST && !detail.adviceOff() && !hotline.console.traffic.AfterThePass.areMovingApart(detail))
      @template.part.table("ala", page.text("traffic.advice"), page.textColumns("traffic.advice.columns"), rows = @`
        @for(var advice : AlertAdvice.ordered(detail))
          !{var aircraft = AlertAdvice.aircraftOf(alert, advice);}
          <tr class="${advice.effect() == AdviceEffect.NONE ? "past" : null}">
            <th scope="row">${TrafficText.displayName(aircraft)}</th>
            <td>${page.word("traffic.effect", advice.effect())}</td>
            <td class="full strong">${page.localise(advice.words())}</td>
            <td class="full">
              @for(var harm : TrafficText.describeSideEffects(advice))
                <p class="v warn">${AlarmShapes.renderShape("p2")} ${page.localise(harm)}</p>
              @else
                ${page.text("traffic.harmless")}
              @endfor
            </td>
          </tr>
        @endfor
      `, none = page.text("traffic.advice.none"), aside = page.text("traffic.advice.note"))
    @endif
  </div>
  @template.part.pane("ald", page.text(page.isTrial() ? "todo.details" : "traffic.warn"), live = "al-do", body = @`
    !{var draft = detail.warning();}
    @if(alert.life().warned() != null)
      <p><a href="/messages/${alert.life().warning()}">${page.text("traffic.warned", alert.life().warned())}</a></p>
    @elseif(draft != null && !page.isTrial() && alert.state() != hotline.api.view.traffic.AlertState.PAST)
      <p>${page.text("traffic.warn.note")}</p>
      <blockquote>${Format.userText(draft.text())}</blockquote>
      <p>${page.localise(draft.place())} · ${Format.isolateValue(draft.floor() + "–" + draft.ceiling())}</p>
      @template.traffic.press(page, page.form(AlertRequest.Warn.class, alert.number()), body = @`
        <button class="btn go big">${page.text("traffic.warn.send")}</button>
      `)
    @endif
    @if(page.api().alerts().alerts(true).stream().anyMatch(each -> each.number() == alert.number()))@template.traffic.accept(page, List.of(alert))@endif
    @template.traffic.join(page, List.of(alert))
    !{var form = page.form(AlertRequest.Nuisance.class, alert.number());}
    !{boolean marked = alert.life().nuisance() != null;}
    @template.traffic.press(page, form, body = @`
      @template.part.hidden(form, "nuisance", marked ? "no" : "yes")
      <button class="btn">${marked ? page.text("traffic.unmark") : page.text("traffic.mark")}</button>
    `)
    @template.incident.openFrom(page, "alert:" + alert.number())
  `)
  @template.part.table("alt", page.text("traffic.aircraft"), page.textColumns("traffic.aircraft.columns"), rows = @`
    @for(var track : java.util.stream.Stream.of(detail.first(), detail.second()).filter(each -> each != null).toList())
      @template.traffic.row(page, new hotline.console.traffic.AircraftRow(null, null, track, null, false, null), true)
    @endfor
  `, none = page.text("traffic.tracks.gone"), live = "al-tracks")
  @template.part.details(page, body = @`
    <div id="al-life" data-live>
      <h2>${page.text("traffic.history")}</h2>
      @for(var event : detail.life())<p>${Format.timeToTheSecond(event.at(), page.now())} ${page.localise(event.words())}</p>@endfor
    </div>
  `)
</main>
