using System.Text.RegularExpressions;

namespace Actors.Platform.Tests.Architecture;

/// <summary>Checks that SQL in C# names a state, as in <c>state = {(int)MailState.Sent}</c>.</summary>
public sealed partial class SqlStateTests
{
    [GeneratedRegex(
        @"(?:state|stage|kind|priority) (?:[<>=]|<>|<=|>=|(?:NOT )?IN|BETWEEN) \(?-?\d",
        RegexOptions.None,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex BareNumberPattern { get; }

    [Theory]
    [InlineData("infrastructure")]
    [InlineData("grains")]
    public void Sql_HasNoStateAsABareNumber(string folder)
    {
        var files = Directory.GetFiles(Repository.PathOf(folder), "*.cs", SearchOption.AllDirectories);

        var violations =
            from file in files
            from match in BareNumberPattern.Matches(File.ReadAllText(file))
            select $"{Path.GetFileName(file)}: {match.Value}";

        Assert.NotEmpty(files);
        Assert.Empty(violations);
    }
}
