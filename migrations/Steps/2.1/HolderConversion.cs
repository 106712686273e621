namespace Actors.Migrations;

/// <summary>Stores each holder's address in its column, and has the lists read the holders' names again.</summary>
/// <remarks>
/// The addresses cannot wait for a rebuild, because the outbox's script compares them with those of the emails. Tickets
/// keep their revisions and QR codes, so phones have nothing to download.
/// </remarks>
[Step("2.1", "tallying-013-holders")]
internal sealed class HolderConversion : IStep
{
    private const string OwnKey = "email";

    /// <summary>The keys under which version 2.1 found an address, best first.</summary>
    private static readonly string[] s_addressKeys = Array.ConvertAll(
        [
            OwnKey,
            "email address",
            "attendee email",
            "courriel",
            "adresse email",
            "adresse courriel",
            "adresse mail",
            "adresse électronique",
            "email adresse",
            "mail",
            "mail address",
            "mél",
        ],
        ComparisonKey.From
    );

    public void Run(StoredData data)
    {
        var addresses =
            from row in data.Stream("SELECT certificate, data, metadata FROM tally_certificate WHERE NOT erased")
            let address = ReadAddress(row)
            where address.Length > 0
            select new[] { row["certificate"], address };
        data.Update("tally_certificate", "certificate", "holder_email", addresses);
        data.RequestRebuild("attendee-names");
        data.RequestRebuild("ticket-email-names");
    }

    private static string ReadAddress(Row certificate)
    {
        try
        {
            var address = FindAddress(certificate.Get<string>("metadata"))
                ?? FindAddress(certificate.Get<string>("data"));
            return address?.Replace("\0", "", StringComparison.Ordinal) ?? "";
        }
        catch (JsonException)
        {
            // One corrupt certificate must not keep the installation from starting.
            return "";
        }
    }

    private static string? FindAddress(string pairs)
    {
        var candidates =
            from pair in JsonSerializer.Deserialize<Pair?[]>(pairs, JsonSerializerOptions.Web) ?? []
            let rank = GetRank(pair?.Key ?? "", pair?.Value ?? "")
            where rank is not null
            select (Rank: rank, pair.Key, Address: pair.Value!.Trim());
        var best = candidates.OrderBy(pair => pair.Rank).ThenBy(pair => pair.Key, StringComparer.Ordinal);
        return best.Select(pair => pair.Address).FirstOrDefault();
    }

    /// <summary>Returns null for a pair that is no address. Of several addresses, the lowest rank counts.</summary>
    private static int? GetRank(string key, string value)
    {
        if (key == OwnKey && !string.IsNullOrWhiteSpace(value))
        {
            return 0;
        }

        // A key such as "mail" can also hold a consent or a postal address.
        var index = value.Contains('@', StringComparison.Ordinal) ? s_addressKeys.IndexOf(ComparisonKey.From(key)) : -1;
        return index >= 0 ? index + 1 : null;
    }

    private sealed record Pair(string? Key, string? Value);
}
