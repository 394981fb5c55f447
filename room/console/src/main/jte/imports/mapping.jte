<%-- Which property of the file gives which field, for all items. --%>
@import hotline.console.notice.ImportPage
@import hotline.console.page.Form
@import hotline.console.page.Option
@import hotline.console.page.PageContext
@import hotline.api.query.ImportApi
@param PageContext page
@param Form form
@param ImportApi.ImportReview review
!{var sources = ImportPage.sourcePropertyOptions(page, review);}
@template.part.pane("ia", page.text("import.mapping"), body = @`
  @template.part.form(form, body = @`
    @template.imports.place(page, form, review)
    @for(var setting : ImportPage.mappingSettings(review))
      !{var name = "map-" + setting.name();}
      !{var field = page.word("import.field", setting.name().replace(ImportApi.DEFAULT_SETTING_SUFFIX, ""));}
      !{var label = name.endsWith(ImportApi.DEFAULT_SETTING_SUFFIX) ? page.text("import.default", field) : field;}
      @if(ImportApi.NOTICE_FIELD_NAMES.contains(setting.name()))
        !{var usual = page.text(setting.usual().isEmpty() ? "import.usual-none" : "import.usual", setting.usual());}
        @template.part.select(form.withFields(name), name, field, sources, none = usual,
            preset = setting.value())
      @elseif(name.equals("map-category-default"))
        @template.part.select(form.withFields(name), name, label, Option.of(review.categories(), each -> each),
            none = page.localise("–"), preset = setting.value())
      @else
        @template.part.field(form.withFields(name), name, label, max = 80, preset = setting.value())
      @endif
    @endfor
    @template.part.button(form, "do", "map", page.text("import.apply"))
  `)
`)
