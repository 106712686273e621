namespace Actors.Tallying;

/// <summary>A ticket to issue.</summary>
/// <param name="Id">The UUID of its first certificate, which makes issuing idempotent.</param>
/// <param name="Details">What to set on a blank ticket, which has no holder and is valid at any time.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.new-ticket")]
public sealed record NewTicket(Guid Id, TicketEdit Details)
{
    /// <summary>The entries to add to those of the ticket type, for a balance from another system.</summary>
    [Id(0)]
    public int OpeningEntries { get; init; }

    /// <summary>An imported row's fingerprints. See <see cref="SaveCertificateOutcome.IsBaselineStored"/>.</summary>
    [Id(1)]
    public string? ImportBaseline { get; init; }

    /// <summary>Counts the characters of the free fields, which are the only part that can be large.</summary>
    public int GetTextLength() =>
        Details.Fields is { } fields ? GetLength(fields.Data) + GetLength(fields.Metadata) : 0;

    private static int GetLength(ImmutableArray<TextPair> pairs)
    {
        var length = 0;
        foreach (var (key, value) in pairs)
        {
            length += key.Length + value.Length;
        }

        return length;
    }
}
