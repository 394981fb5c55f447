<%-- What this party sends and receives, with the supervisor's switches, and the alerts from received positions. --%>
@import hotline.alarms.PositionItems
@import hotline.api.request.PositionRequest
@import hotline.api.view.traffic.AlertState
@import hotline.api.view.traffic.PositionViews
@import hotline.console.page.Format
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
            @if(link.lastBatch() != null)<p class="soft">${page.text("positions.last-batch", link.lastBatch())}</p>@endif
            @if(link.skipped() > 0)<p>${page.text("positions.skipped", link.skipped())}</p>@endif
          </td>
          <td class="full wrap-ok">
            @for(var flight : link.flights())
              <p>
                <a href="${page.noticeUrl(flight.entity())}">${Format.isolateValue(flight.name())}</a>
                @if(flight.near() != null)${page.text("positions.near", Format.isolateValue(flight.near()))}@endif
              </p>
            @endfor
            @template.part.details(page, page.localise(link.agreement()))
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
</div>
