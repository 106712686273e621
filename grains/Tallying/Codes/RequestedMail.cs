namespace Actors.Tallying;

/// <summary>An email that was requested but is not in the mail queue yet.</summary>
/// <param name="QueueId">The ID that the email will have in the mail queue.</param>
public sealed record RequestedMail(Holder Holder, string QueueId, string Address, CodeMailTemplate Template);
