@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.console.encounter.EncounterPage view
@param hotline.api.view.traffic.EncounterViews.LoggedEncounter row
!{String replay = view.replayUrl(row);}
<tr>
  <th scope="row">
    ${page.time(row.at())}
    @if(replay != null)<div><a href="${replay}">${page.text("menu.replay")}</a></div>@endif
  </th>
  <td class="wrap-ok">
    @if(row.kind() == hotline.api.view.traffic.EncounterViews.EncounterKind.ALERT)
      <a href="/alerts/${row.number()}">${page.word("encounters.kind", row.kind())} ${row.number()}</a>
    @else
      ${page.word("encounters.kind", row.kind())} ${row.number()}
    @endif
    @if(row.reportedBy() != null)${page.partyBadge(row.reportedBy(), true)}@endif
    @for(var finding : row.findings())<div><b>${page.word("encounters.finding", finding)}</b></div>@endfor
  </td>
  <td>
    @for(var aircraft : row.aircraft())
      <div>@if(aircraft.own())${page.partyBadge(page.line().party(), false)} @endif${Format.isolateValue(aircraft.name())}</div>
    @endfor
  </td>
  <td class="wrap-ok">@if(row.area() != null)<div>${Format.userText(row.area())}</div>@endif${view.describe(row.place())}</td>
  <td class="wrap-ok">${hotline.console.encounter.EncounterPage.closest(page, row)}</td>
  <td>${view.seconds(row.warningS())}</td>
  <td class="full wrap-ok">@for(var advice : row.advice())<div>${page.localise(advice.describe())}</div>@else–@endfor</td>
  <td class="full wrap-ok">
    ${row.alarms() > 0 && row.acknowledgedS() == null ? page.text("traffic.unaccepted") : view.seconds(row.acknowledgedS())}
    @if(row.nuisance())<div>${page.text("traffic.nuisance")}</div>@endif
  </td>
</tr>
