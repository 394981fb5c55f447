<%-- One page of this party's flights, or of the other parties'. --%>
@import hotline.console.board.BoardAxis
@import hotline.console.notice.FlightBoard
@param hotline.console.page.PageContext page
@param FlightBoard board
@param FlightBoard.Group group
@param boolean offersFilter
!{var axis = BoardAxis.of(page, group.rows());}
<table class="board">
  <thead><tr>
    <th scope="col" colspan="2" class="paging">
      @if(group.first() > 0)<a href="${board.urlOfPreviousPage(group)}" rel="prev" aria-label="${page.text("flights.previous")}">‹</a>@endif
      <span>${page.text("board.rows", hotline.console.page.Format.isolateValue((group.first() + 1) + "–" + group.end()), group.all().size())}</span>
      @if(group.end() < group.all().size())<a href="${board.urlOfNextPage(group)}" rel="next">${page.text("flights.following")}</a>@endif
      @if(offersFilter)<a href="${board.urlOfFilter()}">${page.text("flights.filter")}</a>@endif
    </th>
    @template.lane.axis(page, axis)
    <th scope="col" class="state"><span class="hide">${page.text("board.column.state")}</span></th>
  </tr></thead>
  <tbody>@for(var row : group.rows())@template.board.row(page, board, row, axis)@endfor</tbody>
</table>
