<%-- The table of all aircraft, with its filters. --%>
@import hotline.console.traffic.AircraftTable
@param hotline.console.page.PageContext page
@param AircraftTable table
!{var rows = table.rows();}
!{long omitted = table.count(table.filter()) - rows.size();}
!{boolean detailed = table.filter() != AircraftTable.Filter.ALL;}
<div class="stack tight" id="tt" data-live>
  @template.part.table("tsh", page.text("traffic.aircraft"), page.textColumns("traffic.aircraft.columns"), rows = @`
    @for(var row : rows)@template.traffic.row(page, row, detailed)@endfor
  `, none = page.text("traffic.aircraft.none"), aside = @`
    @if(omitted > 0)<b>${page.text("strip.more", omitted)}</b>@endif
    <span class="subnav">
      @for(var filter : AircraftTable.Filter.values())
        <a href="${table.url(filter)}" aria-current="${filter == table.filter() ? "true" : null}">${page.word("traffic.filter", filter)} ${table.count(filter)}</a>
      @endfor
    </span>
  `)
  @if(rows.stream().anyMatch(row -> row.report() != null))<p class="note">${page.text("positions.tracks.note")}</p>@endif
</div>
