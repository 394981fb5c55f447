<%-- The results of "hotline check", with the worst first. Their details are in English. --%>
@import hotline.api.admin.AdminViews
@import hotline.console.page.Form
@import java.util.Comparator
@param hotline.console.page.PageContext page
@param AdminViews.CheckRun run
!{var form = Form.forAction(page, "/admin").withFields("do");}
@template.part.table("ad-checks", page.text("admin.checks"), page.textColumns("admin.checks.columns"), rows = @`
  @for(var finding : run.findings().stream().sorted(Comparator.comparing(AdminViews.Finding::grade).reversed()).toList())
    <tr>
      <th scope="row"><code>${finding.check()}</code></th>
      <td>@template.admin.grade(page, finding.grade())</td>
      <td class="full"><p lang="en" dir="ltr" class="said">${finding.detail()} <b>${finding.advice()}</b></p></td>
    </tr>
  @endfor
`, none = page.text("admin.checks.running"), aside = @`
  @if(run.finished() != null)${page.text("admin.checks.finished", run.finished())}@endif
  @if(run.finished() != null && run.running())${page.text("admin.checks.running")}@endif
`)
@template.part.form(form, css = "row", body = @`
  @template.part.button(form, "do", "check", page.text("admin.checks.run"), css = "btn")
  <span class="note">${page.text("admin.checks.about", @`<code>hotline check</code>`)}</span>
`)
