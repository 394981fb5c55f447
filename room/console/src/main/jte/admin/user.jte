<%-- The forms that change one account. --%>
@import hotline.api.admin.AdminViews
@import hotline.console.page.Form
@import hotline.console.page.Format
@import hotline.console.page.Option
@import java.util.List
@param hotline.console.page.PageContext page
@param AdminViews.User user
@param List<Option> roles
!{var form = Form.forAction(page, "/admin/accounts").withFields("do", "account", "role", "password", "again");}
@template.part.pane("ad-user", Format.userText(user.officer()), aside = Format.isolateValue(user.name()), body = @`
  @if(user.officer().equals(page.visitor().officer()))
    <p>${page.text("admin.user.own")}</p>
  @else
    @if(user.singleSignOn())
      <p>${page.text("admin.user.provider")}</p>
    @else
      @template.part.form(form.withId("role"), body = @`
        @template.part.hidden(form, "account", user.name())
        @template.part.select(form.withId("role"), "role", page.text("admin.user.role"), roles, preset = user.role().displayName())
        @template.part.button(form, "do", "role", page.text("admin.user.change-role"), css = "btn")
      `)
      @template.part.form(form.withId("password"), body = @`
        @template.part.hidden(form, "account", user.name())
        @template.admin.password(form)
        @template.part.button(form, "do", "password", page.text("admin.user.set-password"), css = "btn")
      `)
    @endif
    @template.part.form(form.withId("access"), css = "row", body = @`
      @template.part.hidden(form, "account", user.name())
      @if(!user.singleSignOn())
        @template.part.button(form, "do", user.requiresCode() ? "no-code" : "code",
            page.text(user.requiresCode() ? "admin.user.remove-code" : "admin.user.require-code"), css = "btn")
      @endif
      @template.part.button(form, "do", "sign-out", page.text("admin.user.sign-out"), css = "btn")
      @template.part.button(form, "do", user.disabled() ? "enable" : "disable",
          page.text(user.disabled() ? "admin.user.enable" : "admin.user.disable"), css = "btn")
    `)
    <p class="note">${page.text("admin.user.ends-sessions")}</p>
  @endif
  <p><a href="/admin/accounts#ad-add">${page.text("admin.user.add")}</a></p>
`)
