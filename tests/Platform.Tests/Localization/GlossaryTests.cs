namespace Actors.Platform.Tests.Localization;

public sealed class GlossaryTests
{
    [Theory]
    [InlineData("campagne|évènement")]
    [InlineData("ticket")]
    [InlineData("scanneur|(le|un|du|ce) scanner")]
    [InlineData("kiosque|terminaux|terminal d’impression")]
    [InlineData("réunion|animateur")]
    [InlineData("permis")]
    [InlineData("clé API")]
    public void FrenchTexts_UseNoSynonymOfAGlossaryTerm(string synonyms)
    {
        var texts = File.ReadLines(Repository.PathOf("locales/fr.po"))
            .Where(line => line.StartsWith("msgstr", StringComparison.Ordinal));

        // Placeholders keep their English names.
        Assert.All(texts, text => Assert.DoesNotMatch($@"(?i)(?<!\{{)\b({synonyms})s?\b", text));
    }
}
