<%-- The results of one kind. It is omitted if there are none. --%>
@import hotline.console.search.SearchResults
@param hotline.console.page.PageContext page
@param String kind
@param int count
@param gg.jte.Content rows
@if(count > 0)
  @template.part.pane("found-" + kind, page.word("search.kind", kind), flush = true, body = @`
    <ul class="search-results">${rows}</ul>
  `, aside = count < SearchResults.RESULTS_MAX ? null : page.text("search.more", count))
@endif
