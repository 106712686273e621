namespace Actors.Platform.Tests.OpenApi;

public sealed class ConventionRuleTests
{
    [Fact]
    public void Check_ConventionalDocument_FindsNothing() => Assert.Empty(ApiConventions.Check(SampleDocument.Parse()));

    [Theory]
    [InlineData("desk-lamps", "deskLamps", "kebab-case")]
    [InlineData("listLamps", "ListLamps", "camelCase name")]
    [InlineData("deskId", "desk_id", "'desk_id' in camelCase")]
    [InlineData("deskId", "uuid", "identifier 'uuid'")]
    [InlineData("deskId", "desk", "identifier 'desk'")]
    [InlineData("offset", "after", "not with 'after'")]
    [InlineData("offset", "cursor", "{items, cursor}")]
    [InlineData("total", "count", "{items, total}")]
    [InlineData("204", "200", "a deletion")]
    [InlineData("201", "204", "a creation")]
    [InlineData("Location", "Link", "Location header")]
    [InlineData("false", "true", "unknown members")]
    [InlineData("errors", "fields", "code and errors")]
    [InlineData("problem+json", "json", "problem details")]
    [InlineData("""{"type": "integer"}""", "{}", "give 'total' a type")]
    [InlineData("""{"content": {"image/png": {}}}""", "{}", "its body")]
    public void Check_OneViolation_ReportsIt(string right, string wrong, string expected)
    {
        var document = SampleDocument.Parse(SampleDocument.Text.Replace(right, wrong, StringComparison.Ordinal));

        Assert.Contains(ApiConventions.Check(document), found => found.Contains(expected, StringComparison.Ordinal));
    }
}
