namespace Actors.Tallying.Ticketing;

/// <summary>
/// An operation that <see cref="TicketReplacementGrain"/> has started but not finished. It is stored so that the grain
/// can resume it after a crash.
/// </summary>
/// <param name="IsReplacement">
/// True if the certificate must be revoked and replaced. False if only its passages have to be moved to its
/// replacement.
/// </param>
/// <param name="NewHolder">For a transfer, what the new holder gets. Null copies the certificate's values.</param>
[GenerateSerializer, Alias("actors.tallying.attendee-intent")]
internal sealed record ReplacementIntent(string Campaign, bool IsReplacement, AcceptedTransfer? NewHolder = null)
{
    /// <summary>Who requested it. Another request can resume it.</summary>
    [Id(0)]
    public Actor? Actor { get; init; }
}

/// <summary>A transfer that has passed its checks, with the content that was checked.</summary>
/// <param name="Ticket">What to set besides the content.</param>
/// <param name="HolderId">The ID of a former holder who gets the ticket back, or null for a new holder.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.accepted-transfer")]
internal sealed record AcceptedTransfer(
    ImmutableArray<TextPair> Data,
    ImmutableArray<TextPair> Metadata,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    TicketEdit Ticket,
    Guid? HolderId = null
)
{
    public TicketEdit ToEdit() =>
        Ticket with
        {
            Fields = new(Data, Metadata),
            Validity = new(ValidityStart, ValidityEnd),
        };
}
