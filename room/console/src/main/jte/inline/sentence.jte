@import gg.jte.Content
@param Content text
<span class="wrap-ok said">${text}</span>
