<%-- The settings of a spreadsheet, which are named as on the command line. --%>
@import hotline.api.input.SortieSetting
@import hotline.api.query.ImportApi
@import hotline.api.view.SpreadsheetViews
@import hotline.console.notice.ImportPage
@import hotline.console.page.Form
@param hotline.console.page.PageContext page
@param Form form
@param ImportApi.ImportReview review
@template.part.fold(form, page.text("import.mapping"), body = @`
  @template.imports.place(page, form, review)
  @for(var setting : ImportPage.mappingSettings(review))
    !{var name = "map-" + setting.name();}
    @if(SpreadsheetViews.COLUMN_SETTING_NAMES.contains(setting.name()))
      @template.part.select(form.withFields(name), name, page.localise(setting.name()),
          ImportPage.sourcePropertyOptions(page, review), preset = setting.value(),
          none = page.text(setting.usual().isEmpty() ? "import.usual-none" : "import.usual", setting.usual()))
    @elseif(SpreadsheetViews.SOURCE_SETTING_NAMES.contains(setting.name()))
      @if(!setting.value().isEmpty())
        @template.part.field(form.withFields(name), name, page.localise(setting.name()), max = 80, preset = setting.value())
      @endif
    @elseif(setting.name().equals(SpreadsheetViews.REMARKS_SETTING))
      @if(!setting.value().isEmpty())
        <label><input type="checkbox" name="${name}" value=""> ${page.text("spreadsheet.forget-remarks")}</label>
      @endif
    @elseif(!ImportPage.choiceOptions(page, setting.name()).isEmpty())
      @template.part.select(form.withFields(name), name, page.word("spreadsheet.ask", setting.name()),
          ImportPage.choiceOptions(page, setting.name()), preset = setting.value(), none = page.localise("–"))
    @elseif(SortieSetting.POINT.isNamed(setting.name()))
      @template.part.field(form.withFields(name), name, page.localise(SortieSetting.describe(setting.name())), max = 80, preset = setting.value())
    @else
      @template.part.field(form.withFields(name), name, page.word("spreadsheet.ask", setting.name()),
          max = setting.name().equals(SpreadsheetViews.IGNORE_SETTING) ? 4_000 : 80, preset = setting.value())
    @endif
  @endfor
  @template.part.button(form, "do", "map", page.text("import.apply"))
`)
