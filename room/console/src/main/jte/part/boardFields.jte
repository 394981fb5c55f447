<%-- On the board, a form sends back the filter and its flight, so that the next page keeps both. --%>
@import hotline.console.notice.FlightBoard
@param hotline.console.page.PageContext page
@param String entity
@if(page.request().path().equals(FlightBoard.PATH))
  @for(String name : FlightBoard.FILTER_FIELDS)
    @if(!page.submittedValue(name).isEmpty())<input type="hidden" name="${name}" value="${page.submittedValue(name)}">@endif
  @endfor
  <input type="hidden" name="select" value="flight:${entity}">
@endif
