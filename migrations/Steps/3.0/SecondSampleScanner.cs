using System.Security.Cryptography;

namespace Actors.Migrations;

/// <summary>Adds the second scanner to a sample event of 2.0 or 2.1, which had one scanner for the user.</summary>
[Step("3.0", "107-tallying-sample-scanner")]
internal sealed class SecondSampleScanner : IStep
{
    private const string Setting = "sample-data";
    private const int FirstVersion = 1;

    public void Run(StoredData data)
    {
        var stored = data.Scalar<string?>($"SELECT value FROM setting WHERE name = '{Setting}'");
        if (stored is null || JsonNode.Parse(data.Host.Unprotect(Setting, stored)) is not { } samples)
        {
            return;
        }

        var seed = (Guid)samples["Seed"]!;
        var id = DeriveUuid(seed, "second");
        var first = data.States.Find("reader", GetKey(DeriveUuid(seed, "own")));
        if (first is null || data.States.Find("reader", GetKey(id)) is not null)
        {
            return;
        }

        var campaign = (string)first["Campaign"]!;
        if (IsClosed(data, campaign))
        {
            return;
        }

        var reader = new JsonObject
        {
            ["Campaign"] = campaign,
            ["Name"] = (string?)samples["LanguageCode"] == "fr" ? "Votre second lecteur" : "Your second scanner",
            ["ReadableMetadata"] = new JsonArray(),
            ["Tally"] = true,
            ["OfflineRoster"] = false,
            ["Direction"] = "Both",
            ["FollowsCampaign"] = true,
            ["PastDirections"] = new JsonArray(),
            ["CreatedAt"] = first["CreatedAt"]!.DeepClone(),
            ["NameSearch"] = "AtLeastOnline",
        };
        data.States.Insert("reader", [(GetKey(id), reader)]);
        data.Insert(
            "tally_reader_list",
            "reader, campaign, version, settings",
            [
                [id, campaign, FirstVersion, reader],
            ]
        );
    }

    private static bool IsClosed(StoredData data, string campaign) =>
        data.Scalar<bool>(
            "SELECT EXISTS (SELECT 1 FROM tally_campaign_lifecycle WHERE campaign = @campaign AND stage <> 0)",
            new { campaign }
        );

    private static Guid DeriveUuid(Guid seed, string purpose) =>
        new(HMACSHA256.HashData(seed.ToByteArray(), Encoding.UTF8.GetBytes(purpose)).AsSpan(0, 16));

    private static string GetKey(Guid reader) => $"reader:{reader:N}";
}
