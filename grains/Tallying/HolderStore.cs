using System.Data.Common;

namespace Actors.Tallying;

/// <summary>A certificate as that of a person: what an import compares, and a badge or a mail shows. A text that it lacks is empty.</summary>
/// <param name="Code">The short code, as printed.</param>
/// <param name="Change">The place of its last change.</param>
internal sealed record Holder(
    Guid Id,
    ImmutableArray<TextPair> Data,
    ImmutableArray<TextPair> Metadata,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    bool Revoked,
    string Code,
    string QrText,
    long Change
)
{
    public const string CategoryField = "category";

    public string Name => Attendee.NameOf(Id, Data);

    public string Category => Get(Data, CategoryField);

    public string Email => Get(Metadata, Attendee.EmailField);

    public string Reference => Get(Metadata, Attendee.ReferenceField);

    /// <summary>The entries with this value at its key's place; an empty value removes the key.</summary>
    public static ImmutableArray<TextPair> Set(ImmutableArray<TextPair> entries, string key, string value) =>
        value.Length == 0 ? entries.RemoveAll(entry => entry.Key == key)
        : entries.FirstOrDefault(entry => entry.Key == key) is { } old ? entries.Replace(old, new(key, value))
        : entries.Add(new(key, value));

    private static string Get(ImmutableArray<TextPair> entries, string key) =>
        entries.FirstOrDefault(entry => entry.Key == key)?.Value ?? "";
}

/// <summary>Reads whole certificates of a campaign without activating their grains.</summary>
internal sealed class HolderStore(Tables tables)
{
    /// <summary>Of <c>tally_certificate c</c>.</summary>
    public const string Columns =
        "c.certificate, c.data, c.metadata, c.validity_start, c.validity_end, c.revoked, c.code, c.qr_text, c.change";

    private const int RowsPerRead = 2_000;

    public static Holder Read(DbDataReader row) =>
        new(
            row.Uuid(0),
            row.Json<ImmutableArray<TextPair>>(1),
            row.Json<ImmutableArray<TextPair>>(2),
            row.TimeOrNull(3),
            row.TimeOrNull(4),
            row.GetBoolean(5),
            ShortCode.Format(row.GetString(6)),
            row.GetString(7),
            row.GetInt64(8)
        );

    public ValueTask<Holder?> FindAsync(string campaign, Guid certificate, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"SELECT {Columns} FROM tally_certificate c WHERE campaign = @campaign AND certificate = @certificate",
            new { campaign, certificate },
            Read,
            cancellationToken
        );

    /// <summary>All of them, the revoked ones too, or those that were made or changed since a time.</summary>
    public async Task<IReadOnlyList<Holder>> ListAsync(
        string campaign,
        DateTimeOffset? since,
        CancellationToken cancellationToken
    )
    {
        // one that changes meanwhile is read twice
        var all = new Dictionary<Guid, Holder>();
        for (var after = PlaceOf(since); ; )
        {
            var page = await tables.ListAsync(
                $"SELECT {Columns} FROM tally_certificate c WHERE campaign = @campaign AND change > @after ORDER BY change LIMIT {RowsPerRead}",
                new { campaign, after },
                Read,
                cancellationToken
            );
            foreach (var holder in page)
            {
                (all[holder.Id], after) = (holder, holder.Change);
            }

            if (page.Length < RowsPerRead)
            {
                return [.. all.Values];
            }
        }
    }

    /// <summary>How many that are not revoked were made or changed since a time.</summary>
    public ValueTask<int> CountAsync(string campaign, DateTimeOffset? since, CancellationToken cancellationToken) =>
        tables.FindAsync(
            "SELECT count(*) FROM tally_certificate WHERE campaign = @campaign AND change > @after AND NOT revoked",
            new { campaign, after = PlaceOf(since) },
            row => (int)row.GetInt64(0),
            cancellationToken
        );

    private static long PlaceOf(DateTimeOffset? time) => LogHead.At(time ?? DateTimeOffset.UnixEpoch);
}
