<%-- A table on paper; it says how many rows did not fit. --%>
@import gg.jte.Content
@import java.util.List
@param hotline.console.page.PageContext page
@param List<String> columns
@param long more
@param Content rows
<table>
  <thead><tr>@for(String column : columns)<th scope="col">${column}</th>@endfor</tr></thead>
  <tbody>${rows}</tbody>
</table>
@if(more > 0)<p><b>${page.text("paper.more", more)}</b></p>@endif
