namespace Actors.Tallying.Outbox;

/// <summary>A ticket or a waiting party in the audience of a message.</summary>
/// <param name="Id">The ID of the certificate, or of the party's sign-up.</param>
/// <param name="Address">See <see cref="TicketHolder.GetRecipient"/>.</param>
/// <param name="IsWaiting">Whether it is a party on the waiting list.</param>
/// <param name="Language">The language that the attendee used, or null.</param>
public sealed record Addressee(Guid Id, string Address, bool IsWaiting = false, string? Language = null)
{
    /// <inheritdoc cref="Recipients.GetKey"/>
    public string Recipient { get; } = Recipients.GetKey(Address);

    /// <summary>In a notice about sessions, the one that the ticket or the party is for.</summary>
    public Guid? SessionId { get; init; }

    /// <summary>In a notice about sessions, the scope of a ticket that has none. Otherwise null.</summary>
    public SessionScope? Scope { get; init; }
}
