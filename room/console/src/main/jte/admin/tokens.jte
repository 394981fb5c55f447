<%-- The named API tokens, with the form for a new one. --%>
@import hotline.api.admin.AdminViews
@import hotline.api.auth.TokenScope
@import hotline.console.admin.AdminForms
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Form
@import hotline.console.page.Format
@import hotline.console.page.Option
@import java.util.List
@import java.util.stream.Stream
@param hotline.console.page.PageContext page
@param List<AdminViews.Token> tokens
!{var create = Form.forAction(page, "/admin/tokens").withId("create").withFields("do", "name", "scope", "days");}
!{var revoke = Form.forAction(page, "/admin/tokens").withId("revoke").withFields("do", "token");}
!{var lifetimes = Stream.concat(
    Option.of(AdminForms.LIFETIME_DAYS, days -> page.text("admin.token.days", Integer.valueOf(days))).stream(),
    Stream.of(new Option("never", page.text("admin.token.never")))).toList();}
!{List<String> ticked = create.isRedisplayed() ? page.request().form().getOrDefault("scope", List.of()) : List.of();}
<main class="page" id="main">
  @template.admin.secret(page, page.text("admin.secret.token"))
  @template.part.opener("ad-create", create, page.text("admin.token.create"), body = @`
    @template.part.form(create, body = @`
      @template.part.field(create, "name", page.text("admin.token.name"), max = 31, required = true)
      <fieldset>
        <legend class="soft xs">${page.text("admin.token.scopes")}</legend>
        <div class="choice fit">
          @for(var scope : TokenScope.values())
            <label>
              <input type="checkbox" name="${create.checkedFieldName("scope")}" value="${scope.displayName()}"
                     checked="${ticked.contains(scope.displayName())}">
              <b>${page.word("admin.scope", scope)}</b>
              <span>${page.word("admin.scope-about", scope)}</span>
            </label>
          @endfor
        </div>
      </fieldset>
      @template.part.select(create, "days", page.text("admin.token.expiry"), lifetimes, preset = "90")
      @template.part.button(create, "do", "create", page.text("admin.token.create"), css = "btn go big")
    `)
  `)
  <div class="stack gap1" id="admin" data-live>
    @template.part.table("ad-tokens", page.text("admin.tokens.title"), page.textColumns("admin.tokens.columns"), rows = @`
      @for(var token : tokens)
        <tr data-key="token-${token.name()}">
          <th scope="row">${Format.isolateValue(token.name())}</th>
          <td>@for(var scope : token.scopes())<span class="tag">${page.word("admin.scope", scope)}</span> @endfor</td>
          <td>${page.time(token.created())}</td>
          <td>
            ${token.expires() == null ? page.text("admin.token.never") : page.time(token.expires())}
            @if(token.expired())${AlarmShapes.renderLabelledShape("p3", page.text("admin.token.expired"))}@endif
          </td>
          <td>
            <details>
              <summary>${page.text("admin.token.revoke")}</summary>
              @template.part.form(revoke, body = @`
                @template.part.hidden(revoke, "token", token.name())
                @template.part.button(revoke, "do", "revoke", page.text("admin.token.revoke-now"), css = "btn")
              `)
            </details>
          </td>
        </tr>
      @endfor
    `, none = page.text("admin.tokens.none"))
    <p class="note">${page.text("admin.tokens.machine", @`<code>api.token</code>`, @`<code>hotline token rotate</code>`)}</p>
  </div>
</main>
