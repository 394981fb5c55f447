<%-- The node's accounts, with the forms for the selected account or for a new one. --%>
@import hotline.api.admin.AdminViews
@import hotline.api.auth.Role
@import hotline.console.page.Form
@import hotline.console.page.Format
@import hotline.console.page.Option
@import java.util.List
@param hotline.console.page.PageContext page
@param List<AdminViews.User> users
!{var selected = users.stream().filter(user -> user.name().equals(page.submittedValue("account"))).findFirst().orElse(null);}
!{var roles = Option.of(List.of(Role.values()), Role::displayName, role -> page.word("role", role));}
!{var add = Form.forAction(page, "/admin/accounts").withId("add").withFields("do", "name", "officer", "role", "password", "again");}
<main class="page side" id="main">
  @template.admin.secret(page, page.text("admin.secret.code"))
  @if(selected == null)
    @template.part.opener("ad-add", add, page.text("admin.user.add"), body = @`
      @template.part.form(add, body = @`
        @template.part.field(add, "name", page.text("admin.user.name"), max = 31, required = true)
        @template.part.field(add, "officer", page.text("admin.user.officer"), max = 40)
        @template.part.select(add, "role", page.text("admin.user.role"), roles, preset = "viewer")
        @template.admin.password(add)
        @template.part.button(add, "do", "add", page.text("admin.user.add"), css = "btn go big")
      `)
    `)
  @endif
  <div class="stack gap1" id="admin" data-live>
    @template.part.table("ad-users", page.text("admin.users.title"), page.textColumns("admin.users.columns"), rows = @`
      @for(var user : users)
        <tr class="${user.disabled() ? "past" : null}">
          <th scope="row"><a href="/admin/accounts?account=${user.name()}#ad-user">${user.name()}</a></th>
          <td class="full">${Format.userText(user.officer())}</td>
          <td>${page.word("role", user.role())}</td>
          <td>
            @if(user.disabled())<b>${page.text("admin.user.disabled")}</b>
            @elseif(user.singleSignOn())${page.text("admin.user.by-provider")}
            @elseif(!user.hasPassword())${page.text("admin.user.no-password")}
            @else${page.text(user.requiresCode() ? "admin.user.by-code" : "admin.user.by-password")}@endif
          </td>
        </tr>
      @endfor
    `, aside = page.text("admin.users.select"))
  </div>
  @if(selected != null)
    @template.admin.user(page, selected, roles)
  @endif
</main>
