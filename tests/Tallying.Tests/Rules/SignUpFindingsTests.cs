namespace Actors.Tallying.Tests.Rules;

public sealed class SignUpFindingsTests
{
    private readonly SignUpFindings _findings = new(Language.English);

    [Theory]
    [InlineData("smtp.example.org", "https://example.org", false, null)]
    [InlineData("smtp.example.org", "https://example.org", true, "sign_up_mail")]
    [InlineData(null, "https://example.org", false, "sign_up_mail")]
    [InlineData("smtp.example.org", "http://localhost:5000", false, "sign_up_local")]
    public void CheckDelivery_NamesWhatIsMissing(string? host, string site, bool isFailing, string? code) =>
        Assert.Equal(code, _findings.CheckDelivery(new() { Host = host }, site, isFailing).SingleOrDefault()?.Code);

    [Theory]
    [InlineData("visitor", 50, 2036, null)]
    [InlineData("visitor", 51, 2036, "sign_up_over_capacity")]
    [InlineData("visitor", null, 2036, "sign_up_over_capacity")]
    [InlineData("visitor", 50, 2038, "sign_up_never_opens")]
    [InlineData(null, 50, 2036, "sign_up_types")]
    [InlineData("deleted", 50, 2036, "sign_up_types")]
    public void CheckSettings_ZoneForFiftyVisitors_NamesTheMismatch(string? type, int? limit, int year, string? code)
    {
        var defaults = EntryRules.CreateDefault("UTC");
        var rules = defaults with
        {
            Event = new("UTC", new(2037, 1, 5)),
            Types = [new("visitor")],
            Zones = [defaults.Zones[0] with { Types = ["visitor"] }],
        };
        var settings = new SignUpSettings(Limit: limit, OpensAt: new(year, 1, 1, 0, 0, 0, TimeSpan.Zero))
        {
            Types = type is null ? [] : [new(type)],
        };

        Assert.Equal(code, _findings.CheckSettings(settings, rules, capacity: 50).SingleOrDefault()?.Code);
    }
}
