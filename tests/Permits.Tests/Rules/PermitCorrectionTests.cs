namespace Actors.Permits.Tests.Rules;

public sealed class PermitCorrectionTests
{
    [Theory]
    [InlineData("{}", "ada@example.org", "de")]
    [InlineData("""{"email":null,"locale":"fr"}""", null, "fr")]
    public void Correction_KeepsOnlyWhatItOmits(string json, string? email, string locale)
    {
        var request = JsonSerializer.Deserialize<PermitRequest>(json, JsonSerializerOptions.Web)!;

        var completed = request.KeepOmitted("ada@example.org", "de", ImmutableDictionary<string, string>.Empty);

        Assert.Equal((email, locale), (completed.Email, completed.Locale));
    }
}
