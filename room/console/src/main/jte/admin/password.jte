<%-- A new password, typed twice. It is never sent back to the browser. --%>
@import hotline.console.page.Form
@param Form form
<label class="stack tight">
  <span class="soft xs">${form.page().text("admin.user.password")}</span>
  <input name="${form.checkedFieldName("password")}" type="password" autocomplete="new-password" maxlength="200" required>
</label>
<label class="stack tight">
  <span class="soft xs">${form.page().text("admin.user.password-again")}</span>
  <input name="${form.checkedFieldName("again")}" type="password" autocomplete="new-password" maxlength="200" required>
</label>
