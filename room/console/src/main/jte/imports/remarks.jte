<%-- The remarks that keep rows unticked. They have their own button, so that no other answer accepts them. --%>
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.console.page.Form form
@param hotline.console.notice.ImportTable table
!{var remarks = table.unknownRemarks();}
@if(!remarks.isEmpty())
  @template.part.form(form, id = "import-remarks", css = "pane", body = @`
    @template.imports.place(page, form, table.review())
    <fieldset>
      <legend class="soft xs">${page.text("spreadsheet.ask.remarks")}</legend>
      @for(var remark : remarks.entrySet())
        <label><input type="checkbox" name="map-remarks" value="${remark.getKey()}" checked> ${Format.userText(remark.getValue())}</label>
      @endfor
    </fieldset>
    @template.part.button(form, "do", "map", page.text("spreadsheet.accept-remarks"), css = "btn")
  `)
@endif
