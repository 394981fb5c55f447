<%-- What this party sends and receives, with the supervisor's switches, and the alerts from received positions. --%>
@import hotline.alarms.PositionItems
@import hotline.api.request.PositionRequest
@import hotline.api.view.traffic.AlertState
@import hotline.api.view.traffic.PositionViews
@import hotline.console.page.Format
@import hotline.console.traffic.TrafficText
@param hotline.console.page.PageContext page
@param PositionViews.SharedTraffic shared
<div class="stack gap1" id="ps" data-live>
  @if(!page.isReplay())
    @template.part.table("psh", page.text("positions.title"), page.textColumns("positions.columns"), rows = @`
      @for(var link : shared.links())
        !{boolean off = link.state() == PositionViews.SharingState.SWITCHED_OFF;}
        <tr>
          <th scope="row">${page.localise(PositionItems.direction(link))}</th>
          <td>
            <b>${page.word("positions.state", link.state())}</b>
            @if(link.lastBatch() != null)<p class="soft">${Format.timeToTheSecond(link.lastBatch(), page.now())}</p>@endif
            @if(link.skipped() > 0)<p>${page.text("positions.skipped", link.skipped())}</p>@endif
          </td>
          <td class="full wrap-ok">
            @for(var flight : link.flights())
              <p>
                <a href="${page.noticeUrl(flight.entity())}">${Format.isolateValue(flight.name())}</a>
                @if(flight.near() != null)${page.text("positions.near", Format.isolateValue(flight.near()))}@endif
              </p>
            @endfor
            <p class="soft">${page.localise(link.agreement())}</p>
          </td>
          <td class="full">
            @if(!page.isReadOnly() && link.outgoing())
              !{var form = page.form(PositionRequest.Sending.class);}
              @template.part.form(form, css = "row", body = @`
                @template.part.hidden(form, "party", link.party())
                @template.part.button(form, "on", off ? "yes" : "no", page.text(off ? "positions.resume" : "positions.stop"), "btn")
              `)
            @elseif(!page.isReadOnly())
              !{var form = page.form(PositionRequest.Receiving.class);}
              @template.part.form(form, css = "row", body = @`
                @template.part.hidden(form, "party", link.party())
                @template.part.button(form, "on", off ? "yes" : "no", page.text(off ? "positions.use" : "positions.ignore"), "btn")
              `)
            @endif
          </td>
        </tr>
      @endfor
    `, none = @`${page.text("positions.none")} ${page.localise(shared.unavailable())}`, aside = @`
      @if(shared.unattributed() > 0)${page.text("positions.unattributed", shared.unattributed())}@endif
    `)
  @endif
  @if(!shared.alerts().isEmpty())
    @template.part.table("psa", page.text("positions.alerts"), page.textColumns("positions.alerts.columns"), rows = @`
      @for(var alert : shared.alerts())
        <tr class="${alert.state() == AlertState.PAST ? "past" : null}">
          <th scope="row">${page.localise(PositionItems.title(alert))}</th>
          <td>${Format.timeToTheSecond(alert.begins(), page.now())}</td>
          !{boolean passed = alert.call() != null && hotline.console.traffic.AfterThePass.areMovingApart(page, alert);}
          <td class="full wrap-ok">${passed ? page.text("traffic.advice.passed") : page.localise(alert.advice())} ${page.localise(alert.details())}</td>
        </tr>
      @endfor
    `)
  @endif
  @if(!shared.tracks().isEmpty())
    @template.part.table("pst", page.text("positions.tracks"), page.textColumns("positions.tracks.columns"), rows = @`
      @for(var reported : shared.tracks())
        !{var track = reported.track();}
        <tr>
          <th scope="row">${page.partyBadge(reported.party(), true)} <a href="${page.noticeUrl(reported.entity())}">${Format.isolateValue(hotline.alarms.TitleNames.flightCode(reported.reference()))}</a></th>
          <td>${TrafficText.formatPosition(track)}</td>
          <td>${track.pressureFt() == null ? TrafficText.formatWithUnit(track.geometricFt(), " ft GNSS") : TrafficText.formatWithUnit(track.pressureFt(), " ft")}</td>
          <td>${TrafficText.formatWithUnit(track.speedKnots(), " kt")}</td>
          <td class="full">${TrafficText.formatAge(track.placeAgeMs())} @if(!reported.checked())<b>${page.text("positions.unchecked")}</b>@endif</td>
        </tr>
      @endfor
    `, aside = page.text("positions.tracks.note"))
  @endif
</div>
