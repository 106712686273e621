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

        Assert.Equal(code, _findings.CheckSettings(settings, rules, [], capacity: 50).SingleOrDefault()?.Code);
    }

    [Theory]
    [InlineData(50, null)]
    [InlineData(51, "sign_up_over_capacity")]
    [InlineData(null, "sign_up_over_capacity")]
    public void CheckSettings_WithSessions_ComparesTheirPlacesWithTheCapacity(int? places, string? code)
    {
        var rules = EntryRules.CreateDefault("UTC") with { Event = new("UTC", new(2037, 1, 5)) { HasSessions = true } };
        var start = new DateTimeOffset(2037, 1, 5, 10, 0, 0, TimeSpan.Zero);
        var session = new EventSession(Guid.NewGuid(), start, start.AddHours(1), places);

        var findings = _findings.CheckSettings(new(Limit: 500), rules, [session], capacity: 50);

        Assert.Equal(code, findings.SingleOrDefault()?.Code);
    }
}
