namespace Actors.Tallying.Mail;

/// <summary>A message's email to one address, before it enters the mail queue.</summary>
/// <param name="Holders">The tickets that still qualify. If there are none, the email must be skipped.</param>
public sealed record RequestedMessage(
    Guid Message,
    string Recipient,
    AttendeeMailTemplate Template,
    ImmutableArray<Holder> Holders,
    bool IsAwaited
);
