namespace Actors.Api.Tallying.Sources;

/// <summary>A ticket in the console's booking form.</summary>
/// <param name="stored">The ticket to edit, or null for a new one.</param>
internal sealed class BookedTicketDraft(BookedTicketView? stored)
{
    public const string Transfer = "transfer";
    public const string SamePerson = "same";

    public Guid Id { get; } = stored?.Id ?? Guid.NewGuid();

    public BookedTicketView? Stored { get; } = stored;

    public string Name { get; set; } = stored?.Name ?? "";

    public string Email { get; set; } = stored?.Email ?? "";

    public string Type { get; set; } = stored?.Type ?? "";

    /// <summary><see cref="Transfer"/>, <see cref="SamePerson"/>, or an empty string until staff have chosen.</summary>
    public string Decision { get; set; } = "";

    public bool IsDetached { get; set; }

    public bool NamesAnotherPerson(Booking booking) =>
        Stored is not null
        && HolderChangeRules.IsAnotherPerson(
            new(Stored.Name, Stored.Email, booking),
            new(Name.Trim(), Email.Trim(), booking)
        );

    /// <summary>
    /// Returns only what was edited, so that a colleague's change stays, and a transfer does not keep the old address.
    /// </summary>
    public BookedTicketRequest ToRequest(Booking booking, Guid? sessionIfNew, SessionScope scopeIfNew) =>
        new(
            Id,
            Name == Stored?.Name ? null : Name,
            Email == Stored?.Email ? null : Email,
            Type == (Stored?.Type ?? "") ? null : Type,
            Decision.Length > 0 && NamesAnotherPerson(booking) ? Decision == Transfer : null,
            IsDetached,
            Stored is null ? sessionIfNew?.ToString() : null,
            Stored is null ? SessionScopes.Format(scopeIfNew) : null
        );
}
