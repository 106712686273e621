using Actors.Api.Settings;

namespace Actors.Platform.Tests.Operations;

public sealed class SettingsReferenceTests
{
    private const string Document = "docs/reference/settings.md";

    [Fact]
    public async Task Reference_InTheRepository_MatchesTheOptions()
    {
        var generated = SettingsReference.Generate(KnownSettings.Create(ApiModules.All));
        var path = Repository.PathOf(Document);
        if (Environment.GetEnvironmentVariable("ACTORS_UPDATE_DOCS") is not null)
        {
            await File.WriteAllTextAsync(path, generated, TestContext.Current.CancellationToken);
        }

        var stored = await File.ReadAllTextAsync(path, TestContext.Current.CancellationToken);

        Assert.True(
            generated == stored.ReplaceLineEndings("\n"),
            $"{Document} is outdated. Run this test with ACTORS_UPDATE_DOCS=true, and commit the result."
        );
    }
}
