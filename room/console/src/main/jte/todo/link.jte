<%-- The body of an item that is dealt with on another page. --%>
@import gg.jte.Content
@param Content sentence
@param String address
@param Content label
<p>${sentence}</p>
<a class="btn big" href="${address}">${label}</a>
