<%-- What the node accepts and refuses. The urgent messages are not subject to any rule. --%>
@import hotline.api.view.Permissions
@import hotline.console.status.StatusPage
@import hotline.console.page.AlarmShapes
@param hotline.console.page.PageContext page
@param Permissions permissions
<table class="grants">
  <tr><th scope="row">${page.text("status.urgent")}</th><td>${page.text("status.grant.yes")}</td></tr>
  @for(var group : StatusPage.actionsByGrant(permissions).entrySet())
    !{var grant = group.getKey();}
    <tr data-grant="${grant}" data-actions="${group.getValue().toString()}">
      <th scope="row">${page.localise(group.getValue().stream().map(each -> page.word("status.action", each)).toList())}</th>
      <td>
        ${grant == Permissions.Grant.NO ? AlarmShapes.renderLabelledShape("p2", page.word("status.grant", grant)) : page.word("status.grant", grant)}
        @if(grant == Permissions.Grant.LIMITED)${page.localise(permissions.moveLimits())}@endif
      </td>
    </tr>
  @endfor
</table>
