namespace Actors.Permits.Tests.Rules;

public sealed class MailTemplatesTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actors-templates-").FullName;

    public static TheoryData<string> TemplateNames => [.. MailTemplates.Kinds.Select(kind => kind.Name)];

    [Theory]
    [MemberData(nameof(TemplateNames))]
    public void Render_BuiltInTemplate_ProducesTextAndHtml(string name)
    {
        var mail = Render(name);

        Assert.NotEmpty(mail.Subject);
        Assert.StartsWith("Bonjour,", mail.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("{", mail.Text + mail.Html, StringComparison.Ordinal);
        Assert.Contains(">Bonjour,</p>", mail.Html, StringComparison.Ordinal);

        // MailLayout frames only fragments.
        Assert.DoesNotContain("<html", mail.Html, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(TemplateNames))]
    public void Render_ForAnotherProcedure_DoesNotMentionWorkPermits(string name)
    {
        var mail = Render(name, "en", isForWorkPermits: false);

        Assert.NotEmpty(mail.Subject);
        Assert.DoesNotMatch(@"(?i)\b(work|labour)\b|[{}]", $"{mail.Subject} {mail.Text} {mail.Html}");
    }

    [Fact]
    public void Render_InGerman_TranslatesTextsAndDates()
    {
        var mail = Render("alert-103", "de");

        Assert.Contains("vom 01.03.2026 bis zum 01.05.2027", mail.Html, StringComparison.Ordinal);
        Assert.Contains("vom 01.03.2026 bis zum 01.05.2027", mail.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Render_TranslateFilterInHtml_EncodesTheTextAndItsValues()
    {
        WriteTemplateFile("alert-100.html", """{{ "<b>{one} {two}" | translate: "<i>", dossier }}""");

        Assert.Contains("&lt;b&gt;&lt;i&gt; 567890", Render("alert-100").Html, StringComparison.Ordinal);
    }

    [Fact]
    public void TemplateKinds_MatchTheSpecifiedList() =>
        Assert.Equal(
            ["alert-100", "alert-101", "alert-102", "alert-103", "monthly-report", "dashboard"],
            MailTemplates.Kinds.Select(kind => kind.Name)
        );

    [Fact]
    public void Render_CustomFile_OverridesTheBuiltInTemplate()
    {
        WriteTemplateFile("alert-100.txt", "Subject: Dossier {{ dossier }}\n\nUn mot.\n");

        Assert.Empty(GetValidationErrors());
        Assert.Equal("Dossier 567890", Render("alert-100").Subject);
        Assert.Contains("Un mot.", Render("alert-100").Text, StringComparison.Ordinal);
        Assert.NotEqual("Dossier 567890", Render("alert-101").Subject);
    }

    [Theory]
    [InlineData("alert-100.txt", "Subject: x\n\none\ntwo {{ dossier\n", 4)]
    [InlineData("alert-100.txt", "Subject: x\n\none\n{{ dosier }}\n", 4)]
    [InlineData("alert-100.txt", "Subject: {{ dosier }}\n\none\n", 1)]
    [InlineData("alert-100.txt", "Bonjour\n", 1)]
    [InlineData("alert-100.html", "<p>\n{% if dossier %}\n</p>", 3)]
    [InlineData("dashboard.html", "\n\n{% for group in groups %}{{ group.nme }}{% endfor %}", 3)]
    [InlineData("frame.html", "{{ content }}\n{{ dossier | upcse }}", 2)]
    public void Validate_BrokenTemplate_NamesFileAndLine(string file, string text, int line)
    {
        WriteTemplateFile(file, text);

        Assert.StartsWith(
            $"{Path.Combine(_folder, file)}, line {line}: ",
            Assert.Single(GetValidationErrors()),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("Dossier {dossier}")]
    [InlineData("{{ 'Dossier {dossier}' | translate }}")]
    public void Validate_PlaceholderThatStaysUnfilled_IsNamed(string text)
    {
        WriteTemplateFile("alert-100.html", text);

        Assert.Contains("{dossier}", Assert.Single(GetValidationErrors()), StringComparison.Ordinal);
    }

    [Fact]
    public void Validate_RunawayLoop_IsRejected()
    {
        WriteTemplateFile(
            "alert-100.html",
            "{% for i in (1..100000) %}{% for j in (1..100000) %}{{ i }}{% endfor %}{% endfor %}"
        );

        Assert.Contains("alert-100.html", Assert.Single(GetValidationErrors()), StringComparison.Ordinal);
    }

    [Fact]
    public void Validate_UnknownTemplateFile_ListsTheValidNames()
    {
        WriteTemplateFile("alert-104.txt", "Subject: x\n\nx");
        WriteTemplateFile("README.md", "Ours.");

        Assert.Contains("alert-103.txt", Assert.Single(GetValidationErrors()), StringComparison.Ordinal);
    }

    [Fact]
    public void Validate_MissingFolder_NamesTheSetting() =>
        Assert.StartsWith(
            "Mail:Templates",
            Assert.Single(new MailOptions { Templates = Path.Combine(_folder, "none") }.Validate()),
            StringComparison.Ordinal
        );

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private RenderedMail Render(string name, string languageCode = "fr", bool isForWorkPermits = true)
    {
        var language = Languages.Find(languageCode)!;
        var templates = new MailTemplates(new MailOptions { Templates = _folder });
        var values = MailTemplates.FindKind(name)!.CreateExampleValues(language);
        return templates.Render(name, values, language, isForWorkPermits);
    }

    private IEnumerable<string> GetValidationErrors() =>
        MailTemplates.Validate(new MailOptions { Templates = _folder });

    private void WriteTemplateFile(string file, string text) => File.WriteAllText(Path.Combine(_folder, file), text);
}
