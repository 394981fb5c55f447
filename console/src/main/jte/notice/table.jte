<%-- Conflicts, then flights. --%>
@import gg.jte.Content
@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.console.page.TableRows
@import hotline.api.view.FlightViews
@import java.util.List
@import hotline.api.view.ConflictState
@import hotline.api.view.NoticeStatus
@param hotline.console.page.PageContext page
@param List<FlightViews.Conflict> conflicts
@param List<FlightViews.Notice> notices
!{var columns = page.textColumns("notice.columns");}
!{Content rows = @`
  @for(var conflict : conflicts)
    !{boolean cleared = conflict.state() == ConflictState.CLEARED;}
    <tr class="${cleared ? "past" : "p2"}">
      <th scope="row"><a href="${page.noticeUrl(conflict.ownEntity())}">${Format.isolateValue(conflict.reference())}</a></th>
      <td>${page.partyBadge(page.line().party(), false)} ${page.partyBadge(conflict.otherParty(), false)}</td>
      <td class="full">
        @if(!cleared)${AlarmShapes.renderLabelledShape("p2", page.word("notice.conflict", conflict.certainty()))}@endif
        ${Format.isolateValue(conflict.ownReference())} × ${Format.isolateValue(conflict.otherReference())} · ${Format.describeClosestApproach(conflict)}
        @if(conflict.place() != null)· ${Format.place(conflict.place())}@endif
        @template.notice.mode(page, page.line().mode())
      </td>
      <td class="nw">${Format.isolateValue(conflict.overlapBand().text())}</td>
      <td>
        ${Format.periodHtml(conflict.overlapStart(), conflict.overlapEnd(), page.now())}
        ${Format.describeStart(conflict.overlapStart(), conflict.overlapEnd(), page.now())}
      </td>
      <td>
        @if(conflict.unresolvable())
          ${page.text("notice.conflict.unresolvable")}
        @elseif(conflict.offersMoveToThisParty())
          ${page.text("notice.conflict.offered", Format.party(conflict.otherParty()))}
        @elseif(conflict.state() != ConflictState.OPEN)
          ${page.word("notice.conflict", conflict.state())}
        @elseif(conflict.toMove().equals(page.line().party()))
          ${page.text("notice.yours-to-move")}
        @else
          ${page.text("notice.to-move", Format.party(conflict.toMove()))}
        @endif
      </td>
    </tr>
  @endfor
  @for(var notice : notices)
    !{boolean over = notice.state() == NoticeStatus.ENDED || !notice.end().isAfter(page.now());}
    !{boolean late = notice.late() && !over && notice.start().isAfter(page.now());}
    <tr class="${over ? "past" : late ? "p3" : null}">
      <th scope="row"><a href="${page.noticeUrl(notice.entity())}">${Format.isolateValue(notice.reference())}</a></th>
      <td>${page.partyBadge(notice.party(), true)}</td>
      <td class="full">
        @if(notice.label() != null)<b>${Format.userText(notice.label())}</b> ·@endif
        ${notice.category()} · ${page.text("notice.version",
          page.word("notice.state", notice.state()), notice.version())}
        @for(var covered : notice.covered())
          !{var party = Format.party(covered.party());}
          · ${covered.covered() ? page.text("notice.covered", party) : page.text("notice.not-covered", party)}
        @endfor
        @if(!notice.disputes().isEmpty())· ${AlarmShapes.renderLabelledShape("p2", page.text("notice.disputed"))}@endif
        @template.notice.mode(page, notice.mode())
      </td>
      <td class="nw">${Format.isolateValue(notice.band().text())}</td>
      <td>
        ${Format.periodHtml(notice.start(), notice.end(), page.now())}
        ${Format.describeStart(notice.start(), notice.end(), page.now())}
        @if(late)${AlarmShapes.renderLabelledShape("p3", page.text("notice.late"))}@endif
      </td>
      <td>
        @if(!notice.own())
          @if(notice.conflicts() > 0)${page.text("notice.check.exact", notice.conflicts())}@else–@endif
        @elseif(notice.delivery().confirmed() != null)
          ${page.text("notice.confirmed", Format.timeToTheMinute(notice.delivery().confirmed(), page.now()))}
        @else
          ${notice.delivery().recorded() != null ? page.text("notice.unconfirmed") : page.text("notice.unsent")}
        @endif
      </td>
    </tr>
  @endfor
`;}
<table class="cards">
  <thead><tr>@for(String column : columns)<th scope="col">${column}</th>@endfor</tr></thead>
  <tbody>${new TableRows(columns, rows)}</tbody>
</table>
