<%-- One figure in the <ul class="figures"> at the top of a page. It links to the part of the page that explains it. --%>
@import gg.jte.Content
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Html
@param String target
@param Content name
@param Object value
@param Content note = null
@param boolean needsAttention = false
<li class="${needsAttention ? "p2" : null}">
  <a href="${"#" + target}">
    <span>${name}</span>
    <b>@if(needsAttention)${AlarmShapes.renderShape("p2")} @endif${Html.of(value)}</b>
    @if(note != null)<small>${note}</small>@endif
  </a>
</li>
