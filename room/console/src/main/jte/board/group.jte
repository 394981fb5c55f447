<%-- One page of this party's flights, or of the other parties'. --%>
@import hotline.console.notice.FlightBoard
@param hotline.console.page.PageContext page
@param FlightBoard board
@param FlightBoard.Group group
@param hotline.console.board.BoardAxis axis
!{var columns = page.textColumns("board.columns");}
<table class="board">
  <thead><tr>
    <th scope="col">${columns.get(0)}</th>
    <th scope="col" class="where">${columns.get(1)}</th>
    <th scope="col" class="when">
      <span class="hide">${columns.get(2)}</span>
      <svg class="lane" aria-hidden="true">
        @for(var tick : axis.ticks())<text x="${tick.position()}" y="50%" dy="4" text-anchor="middle">${tick.label()}</text>@endfor
      </svg>
    </th>
    <th scope="col" class="state">${columns.get(3)}</th>
    <th scope="col" class="actions"><span class="hide">${columns.get(4)}</span></th>
  </tr></thead>
  <tbody>@for(var row : group.rows())@template.board.row(page, board, row, axis)@endfor</tbody>
</table>
@if(group.all().size() > FlightBoard.ROWS_MAX)
  <p class="foot row">
    <span class="soft">${page.text("flights.rows", group.first() + 1, group.end(), group.all().size())}</span>
    @if(group.first() > 0)<a class="btn" href="${board.urlFrom(group, group.first() - FlightBoard.ROWS_MAX)}">${page.text("flights.previous")}</a>@endif
    @if(group.end() < group.all().size())<a class="btn" href="${board.urlFrom(group, group.end())}">${page.text("flights.following")}</a>@endif
  </p>
@endif
