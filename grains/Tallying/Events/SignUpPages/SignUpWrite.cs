namespace Actors.Tallying.Events;

/// <summary>The changes to a public page and its sign-ups that are stored together.</summary>
/// <param name="Version">The page's next version.</param>
/// <param name="Saved">The new values of the changed sign-ups, including the added ones.</param>
internal sealed record SignUpWrite(
    Guid Version,
    SignUpSetup Setup,
    IReadOnlyList<AddedSignUpRow> Added,
    IReadOnlyList<ChangedSignUpRow> Saved,
    IReadOnlyList<Guid> Deleted
);

/// <summary>The columns of <c>tally_sign_up</c> that come from the form.</summary>
internal sealed record AddedSignUpRow(
    Guid Id,
    string Name,
    string NameKey,
    string Email,
    string Recipient,
    string Mailbox,
    string? TicketType,
    int Places,
    string Answers,
    string Disclosed,
    int AnsweredFor,
    string? Language,
    Guid Booking,
    long CreatedAt,
    Guid? SessionId,
    Guid? FormId,
    Guid? FormerSessionId,
    string FormerTickets
);

/// <summary>The columns of <c>tally_sign_up</c> that change with its state.</summary>
/// <param name="Name">The new name, or null to keep it.</param>
internal sealed record ChangedSignUpRow(
    Guid Id,
    int State,
    string Caller,
    long? DueAt,
    long QueueNumber,
    bool IsMailDue,
    int Places,
    string Names,
    string? Name,
    string? NameKey
);

/// <summary>A sign-up's new column <c>disclosed</c>, with the answers that it was decided for.</summary>
internal sealed record DisclosureRow(Guid Id, string Answers, string Disclosed);
