<%-- The user's own sessions and password. The node handles these forms itself. --%>
@import hotline.api.page.OwnAccount
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param OwnAccount account
<main class="pane" id="main">
  @template.frame.setting(page.text("settings.account"), body = @`
    <div class="row">@template.frame.visitor(page, buttonCss = "btn")</div>
    <p class="note">${page.text(account.usesSingleSignOn() ? "account.name.sso" : "account.name.local", Format.isolateValue(account.name()))}</p>
  `)
  @template.frame.setting(page.text("account.sessions"), body = @`
    <ul class="stack tight" id="sessions">
      @for(var session : account.sessions())
        <li>
          <b>${page.text(session.current() ? "account.sessions.this" : "account.sessions.other")}</b>
          ${page.text("account.sessions.times", session.openedAt(), session.lastActivity())}
        </li>
      @endfor
    </ul>
    @if(account.sessions().size() > 1)
      <form method="post" action="/account">
        <input type="hidden" name="csrf" value="${page.request().csrf()}">
        <input type="hidden" name="form" value="sessions">
        <button class="btn">${page.text("account.sessions.end")}</button>
      </form>
      <p class="note">${page.text("account.sessions.warning")}</p>
    @endif
  `)
  @template.frame.setting(page.text("entrance.password"), body = @`
    @if(account.usesSingleSignOn())
      <p>${page.text("account.password.sso")}</p>
    @else
      <%--
        The target attribute forces a full page load, because the password change opens a new
        session.
      --%>
      <form class="stack password-change" method="post" action="/account" target="_self">
        <input type="hidden" name="csrf" value="${page.request().csrf()}">
        <input type="hidden" name="form" value="password">
        <input type="text" autocomplete="username" value="${account.name()}" hidden>
        <label class="stack tight">
          ${page.text("account.password.current")}
          <input name="password" type="password" autocomplete="current-password" maxlength="200" required>
        </label>
        @if(account.needsCode())
          <label class="stack tight">
            ${page.text("entrance.code")}
            <input name="code" type="text" autocomplete="one-time-code" maxlength="9" required>
          </label>
        @endif
        <label class="stack tight">
          ${page.text("account.password.new")}
          <input name="new" type="password" autocomplete="new-password" maxlength="200" required>
        </label>
        <label class="stack tight">
          ${page.text("account.password.again")}
          <input name="again" type="password" autocomplete="new-password" maxlength="200" required>
        </label>
        <p><button class="btn">${page.text("account.password.change")}</button></p>
      </form>
      <p class="note">${page.text("account.password.about")}</p>
    @endif
  `)
</main>
