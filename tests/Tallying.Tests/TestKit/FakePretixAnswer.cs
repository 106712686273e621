namespace Actors.TestKit;

/// <summary>A response of <see cref="FakePretix"/>.</summary>
public sealed record FakePretixAnswer(int Status, string Body, (string Name, string Value)? Header = null)
{
    internal static FakePretixAnswer Reply(int status, object body) => new(status, JsonSerializer.Serialize(body));

    internal static FakePretixAnswer Detail(int status, string detail) => Reply(status, new { detail });

    internal static FakePretixAnswer Invalid(string field) =>
        Reply(400, new JsonObject { [field] = new JsonArray("This value is not accepted.") });
}
