<%--
  A person, as that person's party has named them. The badge stands for the party. The role is shown
  unless it is that of an officer, and the post only if the party has several.
--%>
@import hotline.api.auth.Role
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param String party
@param String name
@param String role = null
@param String post = null
!{Role known = role == null ? Role.OFFICER : Role.of(role).orElse(null);}
!{boolean showsPost = post != null && !page.isOnlyPost(party, post);}
<span class="person">${page.partyBadge(party, false)} ${Format.userText(name)}@if(known != Role.OFFICER) <span class="soft">· ${known == null ? Format.userText(role) : page.word("role", known)}</span>@endif@if(showsPost) <span class="soft">(${Format.userText(post)})</span>@endif</span>