<%-- The text within a node of the manual. A link to a page that the console does not serve becomes a citation. --%>
@import hotline.console.help.HelpPage
@import hotline.console.page.Html
@import org.commonmark.node.*
@param Node parent
@for(var node : HelpPage.childrenOf(parent))<%--
--%>@if(node instanceof Text text)${Html.text(text.getLiteral())}<%--
--%>@elseif(node instanceof Code code)<code>${Html.text(code.getLiteral())}</code><%--
--%>@elseif(node instanceof SoftLineBreak)${Html.text(" ")}<%--
--%>@elseif(node instanceof StrongEmphasis)<strong>@template.help.passage(node)</strong><%--
--%>@elseif(node instanceof Emphasis)<em>@template.help.passage(node)</em><%--
--%>@elseif(node instanceof Link link && HelpPage.addressOf(link.getDestination()) != null)<%--
  --%><a href="${HelpPage.addressOf(link.getDestination())}">@template.help.passage(node)</a><%--
--%>@elseif(node instanceof Link)<cite>@template.help.passage(node)</cite><%--
--%>@else@template.help.passage(node)@endif@endfor