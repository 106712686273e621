namespace Actors.Platform.Tests;

public sealed class NameKeyTests
{
    [Fact]
    public void Keys_AreEqualOnlyForSpellingsOfTheSameName()
    {
        var names = JsonSerializer.Deserialize<string[][]>(
            File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "names.json"))
        )!;

        Assert.Distinct(names.Select(spellings => Assert.Single(spellings.Select(NameKey.From).Distinct())));
    }
}
