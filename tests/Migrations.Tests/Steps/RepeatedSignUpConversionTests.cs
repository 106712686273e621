namespace Actors.Migrations.Tests;

public sealed class RepeatedSignUpConversionTests
{
    [Theory]
    [InlineData("sign-up:gala:1:AlreadySignedUp:7", "sign-up:gala:1:AlreadySignedUp-7")]
    [InlineData("sign-up:gala:1:Offer:7", "sign-up:gala:1:Offer:7")]
    public void Run_AWaitingNotice_RenamesOnlyTheRemovedKind(string id, string expected)
    {
        using var old = new OldDatabase("3.0/053-tallying-repeated-sign-ups");
        var payload = new JsonObject { ["Mail"] = new JsonObject { ["Id"] = id } }.ToBytes();
        old.Data.Execute(
            "INSERT INTO mail (id, state, tries, next_attempt_at, payload) VALUES (@id || '>a@x.org', 1, 0, 0, @payload)",
            new { id, payload }
        );

        old.RunStep();

        Assert.Equal(expected, (string?)old.Data.Scalar<JsonNode>("SELECT payload FROM mail")["Mail"]!["Id"]);
    }
}
