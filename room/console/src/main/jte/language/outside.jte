<%-- Chooses the language on a page without a session. --%>
<form class="row" method="get">@template.language.buttons()</form>
@template.language.unreviewed(null)
