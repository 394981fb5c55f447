<%-- An alarm shape, with its word if it has one. --%>
@import gg.jte.Content
@param String priority
@param Content word = null
!{Content shape = @`<svg class="i" aria-hidden="true"><use href="#${priority}"/></svg>`;}
@if(word == null)${shape}@else<span class="pri ${priority}">${shape} ${word}</span>@endif