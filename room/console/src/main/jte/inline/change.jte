@import gg.jte.Content
@param boolean added
@param Content text
@if(added)<ins>${text}</ins>@else<del>${text}</del>@endif
