<%-- The form with which a local account signs in. --%>
@import hotline.console.page.Texts
@param String buttonCss
<form class="stack" method="post" action="/sign-in">
  <label class="stack tight">
    ${Texts.text("entrance.name")}
    <input name="name" type="text" autocomplete="username" maxlength="31" required>
  </label>
  <label class="stack tight">
    ${Texts.text("entrance.password")}
    <input name="password" type="password" autocomplete="current-password" maxlength="200" required>
  </label>
  <label class="stack tight">
    ${Texts.text("entrance.code")}
    <input name="code" type="text" autocomplete="one-time-code" maxlength="9">
  </label>
  <button class="${buttonCss}">${Texts.text("entrance.sign-in")}</button>
</form>
