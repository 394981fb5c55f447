<%-- What the pilot of the plain route in the form must keep to, if that is known yet. --%>
@param hotline.console.page.PageContext page
@param hotline.text.Sentence tolerances
@if(tolerances != null)<p id="tolerances">${page.localise(tolerances)}</p>@endif
