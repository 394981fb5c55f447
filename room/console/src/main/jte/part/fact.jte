<%-- One line of a <dl class="facts">; left out if the value is null. --%>
@import gg.jte.Content
@import hotline.console.page.Html
@param Content name
@param Object value
@if(value != null)<dt>${name}</dt> <dd>${Html.of(value)}</dd>@endif
