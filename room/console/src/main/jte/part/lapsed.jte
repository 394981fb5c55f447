<%-- Explains that an action needs a new sign-in, and links to it. --%>
@param hotline.console.page.PageContext page
<a href="/sign-in">${page.text("form.sign-in-over")}</a>
