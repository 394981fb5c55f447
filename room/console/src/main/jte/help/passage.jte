<%-- A passage of the manual. A link to a page that the console does not serve becomes a citation. --%>
@import hotline.console.help.HelpPage
@import hotline.console.help.Markdown
@import hotline.console.help.Markdown.SpanKind
@import hotline.console.page.Html
@param Markdown.Passage passage
@for(var span : passage.spans())!{var text = Html.text(span.text());}@if(span.kind() == SpanKind.TEXT)${text}@elseif(span.kind() == SpanKind.STRONG)<strong>${text}</strong>@elseif(span.kind() == SpanKind.EMPHASIS)<em>${text}</em>@elseif(span.kind() == SpanKind.CODE)<code>${text}</code>@elseif(HelpPage.addressOf(span.target()) == null)<cite>${text}</cite>@else<a href="${HelpPage.addressOf(span.target())}">${text}</a>@endif@endfor