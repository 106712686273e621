namespace Actors.Tallying.Outbox;

/// <summary>What each way of sending tickets would send now.</summary>
/// <param name="Unsent">The tickets that have not been sent to their current address.</param>
/// <param name="UnsentOrFailed">The same, together with those whose email failed.</param>
/// <param name="Outdated">The tickets that were sent with another time or place.</param>
public sealed record MailingPlan(MailingSize Unsent, MailingSize UnsentOrFailed, MailingSize Outdated);
