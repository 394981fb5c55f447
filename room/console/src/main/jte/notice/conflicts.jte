<%-- The conflicts of one flight. --%>
@import hotline.api.view.ConflictState
@import hotline.api.view.FlightViews
@import hotline.console.conflict.ConflictText
@import hotline.console.notice.NoticePage
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@import hotline.console.page.TableRows
@import hotline.console.present.FlightText
@import java.util.List
@import hotline.alarms.TitleNames
@param hotline.console.page.PageContext page
@param FlightViews.Notice notice
@param List<FlightViews.Conflict> conflicts
!{var columns = page.textColumns("flight.conflicts.columns");}
!{gg.jte.Content rows = @`
  @for(var conflict : conflicts)
    !{var text = new ConflictText(page, conflict);}
    !{boolean open = NoticePage.isOpen(page, conflict);}
    <tr class="${open ? "p2" : "past"}" data-key="${conflict.reference()}">
      <th scope="row">
        @if(open)
          <a href="${text.mapUrl()}">${AlarmShapes.renderLabelledShape("p2", Format.isolateValue(text.name()))}</a>
        @else
          ${Format.isolateValue(text.name())}
        @endif
      </th>
      <td>
        @if(notice.own())
          ${page.partyBadge(conflict.otherParty(), false)}
          <a href="${page.noticeUrl(conflict.otherEntity())}">${Format.isolateValue(TitleNames.flightOf(conflict.otherParty(), conflict.otherReference()))}</a>
        @else
          ${page.partyBadge(page.line().party(), false)} ${FlightText.link(page, conflict.ownEntity(), conflict.ownReference())}
        @endif
      </td>
      <td class="full">${text.levelsAndPlace()} <p class="note">${text.missDistance()}</p></td>
      <td>${Format.periodHtml(conflict.overlapStart(), conflict.overlapEnd(), page.now())}</td>
      <td>
        @if(conflict.state() == ConflictState.CLEARED)
          ${page.word("notice.conflict", conflict.state())}
        @elseif(!open)
          ${page.text("format.over")}
        @elseif(conflict.arranged())
          <b>${page.text("arrangement.not-clear")}</b> @template.arrangement.terms(page, conflict.arrangement())
        @elseif(conflict.unresolvable())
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
`;}
<table class="cards">
  <thead><tr>@for(String column : columns)<th scope="col">${column}</th>@endfor</tr></thead>
  <tbody>${new TableRows(columns, rows)}</tbody>
</table>
