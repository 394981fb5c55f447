<%-- Says that the node would now refuse an action. The empty element lets an open page add and remove the note. --%>
@import hotline.console.page.AlarmShapes
@param hotline.console.page.PageContext page
@param hotline.api.view.LineAction action
@param hotline.api.view.Permissions permissions
<p class="wide" id="refused-${action}" data-live hidden="${page.isReadOnly() || permissions.allows(action)}">
  @if(!permissions.allows(action))
    <a href="/status">${AlarmShapes.renderLabelledShape("p2", page.text("status.refuses", page.word("status.action", action)))}</a>
  @endif
</p>
