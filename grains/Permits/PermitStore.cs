namespace Actors.Permits;

/// <summary>What the public may check, apart from the dossiers, and who checked. Permits are written by <see cref="DossierStore"/>.</summary>
internal sealed class PermitStore(Tables tables)
{
    /// <summary>The permit with this number, that of the last dossier by key when there are several, or null.</summary>
    public ValueTask<Permit?> FindAsync(long number, CancellationToken cancellationToken) =>
        tables.FindAsync(
            "SELECT record FROM permit WHERE number = @number ORDER BY key DESC LIMIT 1",
            new { number },
            row => DossierCodec.Decode<Permit>(row.Bytes(0)),
            cancellationToken
        );

    /// <summary>Deletes permits whose last day was before a day, at most <paramref name="limit"/>; how many. Introductions have no last day.</summary>
    public ValueTask<int> DeleteAsync(DateOnly before, int limit, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            "DELETE FROM permit WHERE key IN (SELECT key FROM permit WHERE ends < @before ORDER BY ends LIMIT @limit)",
            new { before = before.DayNumber, limit },
            cancellationToken
        );

    public async ValueTask AddLookupAsync(PermitLookup lookup, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "INSERT INTO permit_lookup (at, number, valid, client) VALUES (@At, @Number, @IsValid, @Client)",
            lookup,
            cancellationToken
        );

    /// <summary>Who checked, the latest first.</summary>
    /// <param name="before">Before this place, or null for the latest.</param>
    public ValueTask<ImmutableArray<PlacedLookup>> LookupsAsync(
        long? number,
        long? before,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT place, at, number, valid, client FROM permit_lookup
            WHERE place < @before {(number is null ? "" : "AND number = @number")} ORDER BY place DESC LIMIT @limit
            """,
            new
            {
                number,
                before = before ?? long.MaxValue,
                limit,
            },
            row => new PlacedLookup(
                row.GetInt64(0),
                new PermitLookup(row.Time(1), row.GetInt64(2), row.GetBoolean(3), row.GetString(4))
            ),
            cancellationToken
        );

    /// <summary>They lie nearly in the order of their times.</summary>
    public ValueTask<int> DeleteLookupsAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            "DELETE FROM permit_lookup WHERE place IN (SELECT place FROM (SELECT place, at FROM permit_lookup ORDER BY place LIMIT @limit) AS oldest WHERE at < @before)",
            new { before, limit },
            cancellationToken
        );
}

/// <summary>A permit, with its holder's names masked.</summary>
/// <param name="IsIntroduction">Whether it is one without dates.</param>
internal sealed record Permit(
    long Number,
    string Key,
    DateOnly BirthDate,
    bool IsIntroduction,
    DateOnly? Starts,
    DateOnly? Ends,
    string? Siret,
    string FirstName,
    string LastName,
    ImmutableArray<DossierField> Fields
);

/// <param name="Client">Who asked: an address or a token, at most 128 characters.</param>
internal sealed record PermitLookup(DateTimeOffset At, long Number, bool IsValid, string Client);

internal sealed record PlacedLookup(long Place, PermitLookup Lookup);

/// <summary>What of a dossier the public may check, and whether it holds.</summary>
internal static class PermitRules
{
    /// <summary>The permit of a dossier, or null where there is none: not accepted, without its number, birth date or days.</summary>
    public static Permit? Of(Dossier record)
    {
        var (starts, ends) = record.IsIntroduction ? (null, null) : (record.Starts, record.Ends);
        return
            record is { State: DossierState.Closed, Number: { } number, BirthDate: { } birthDate }
            && (record.IsIntroduction || starts <= ends)
            ? new Permit(
                number,
                record.Key,
                birthDate,
                record.IsIntroduction,
                starts,
                ends,
                record.Siret,
                Mask(record.FirstName ?? ""),
                Mask(record.LastName ?? ""),
                record.Fields
            )
            : null;
    }

    /// <summary>Whether it holds on a day: begun and not over; an introduction has no days.</summary>
    public static bool HoldsOn(this Permit permit, DateOnly day) =>
        permit.IsIntroduction || (permit.Starts <= day && day <= permit.Ends);

    /// <summary>The second character and blanks stay, the others become stars: <c>Jean Paul</c> is <c>*e** ****</c>.</summary>
    public static string Mask(string name) =>
        string.Concat(
            name.EnumerateRunes().Select((rune, place) => place == 1 || rune.Value == ' ' ? rune.ToString() : "*")
        );
}
