@param String name
@param String css
@param boolean word
!{var letter = name.substring(0, 1);}
<span class="${css}" data-p="${letter}">@if(word)${name}@else<span class="hide">${name}</span>@endif</span>
