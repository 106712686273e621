using System.Text.RegularExpressions;

namespace Actors.Permits.Tests.Rules;

/// <summary>An operator customises copies of the templates, and keeps them through every upgrade.</summary>
public sealed partial class ReleasedMailTemplatesTests
{
    private static readonly string s_samples = Repository.PathOf("tests/samples/mail-templates");

    public static TheoryData<string> Releases =>
        [.. new DirectoryInfo(s_samples).EnumerateDirectories().Select(folder => folder.Name)];

    [Theory]
    [MemberData(nameof(Releases))]
    public void Templates_OfARelease_RenderWithTodaysVariablesAndWithoutEnglish(string release)
    {
        var options = new MailOptions { Templates = Path.Combine(s_samples, release) };
        var french = Languages.Find("fr")!;
        var texts = ReadFiles(options.Templates)
            .SelectMany(file => TranslatedTextRegex().Matches(file))
            .Select(match => match.Groups["text"].Value);

        Assert.Empty(MailTemplates.Validate(options));
        Assert.All(texts, text => Assert.NotEqual(text, french.L(text)));
        Assert.All(MailTemplates.Kinds, kind =>
        {
            var values = kind.CreateExampleValues(french);
            var mail = new MailTemplates(options).Render(kind.Name, values, french, isForWorkPermits: true);
            Assert.StartsWith("Bonjour,", mail.Text, StringComparison.Ordinal);
            Assert.DoesNotContain("The Work In France team", mail.Text + mail.Html, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void BuiltInTemplates_Always_HaveASample()
    {
        var builtIn = ReadFiles(Repository.PathOf("grains/Permits/Mail/Templates"));

        Assert.True(
            Directory.EnumerateDirectories(s_samples).Any(folder => ReadFiles(folder).SequenceEqual(builtIn)),
            $"The templates have changed. Copy them to a folder in {s_samples} that is named after the coming "
                + "release. Leave the folders of earlier releases unchanged."
        );
    }

    private static List<string> ReadFiles(string folder) =>
        [.. Directory.EnumerateFiles(folder).Order(StringComparer.Ordinal).Select(File.ReadAllText)];

    [GeneratedRegex("\"(?<text>[^\"]+)\" \\| translate", RegexOptions.NonBacktracking)]
    private static partial Regex TranslatedTextRegex();
}
