@import hotline.console.page.Format
@import hotline.console.traffic.TrafficText
@import hotline.api.view.traffic.AlertAlarm
@import hotline.api.view.traffic.AlertState
@import hotline.api.view.traffic.TrafficViews
@import java.util.List
@param hotline.console.page.PageContext page
@param List<TrafficViews.Alert> alerts
<div class="stack gap1" id="ta" data-live>
  @template.part.table("tah", page.text("traffic.alerts"), page.textColumns("traffic.alerts.columns"), rows = @`
    @for(var item : hotline.console.traffic.UnnumberedAlerts.of(page))
      <tr><th scope="row" class="full" colspan="7">${page.localise(item.title())}</th></tr>
    @endfor
    @for(var alert : TrafficText.sortActiveFirst(alerts))
      !{var life = alert.life();}
      !{var name = page.text("traffic.alert", alert.number());}
      <tr class="${alert.state() == AlertState.PAST && (life.alarm() == AlertAlarm.ACCEPTED || TrafficText.isSilent(alert)) ? "past" : null}">
        <th scope="row">@if(page.isReplay())${name}@else<a href="/alerts/${alert.number()}">${name}</a>@endif</th>
        <td>${TrafficText.stateLabel(page, alert)}</td>
        <td class="full">
          @template.traffic.aircraft(page, alert.first()) · @template.traffic.aircraft(page, alert.second())
          <div class="soft">${TrafficText.describeHeightComparison(page, alert)}</div>
        </td>
        <td>${TrafficText.formatLossStart(page, alert)}</td>
        <td>${TrafficText.formatSeparation(alert, alert.closestMm(), alert.closestFt())}</td>
        <td>${Format.timeToTheSecond(alert.raised(), page.now())}</td>
        <td class="full">
          @if(life.alarm() == AlertAlarm.ACCEPTED)
            ${page.text("traffic.accepted", life.acceptedBy())}
          @elseif(TrafficText.isSilent(alert))
            ${page.text("traffic.silent")}
          @else
            <b>${page.text("traffic.unaccepted")}</b>
          @endif
          @if(life.warned() != null)${page.text("traffic.warned", life.warned())}@endif
          @if(life.nuisance() != null)${page.text("traffic.nuisance")}@endif
        </td>
      </tr>
    @endfor
  `, none = page.text("traffic.alerts.none"))
  @template.traffic.accept(page, alerts)
</div>
