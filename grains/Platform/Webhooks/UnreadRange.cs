namespace Actors.Webhooks;

/// <summary>The part of a campaign's log that is not yet queued for a webhook.</summary>
/// <param name="After">The webhook's cursor in this campaign.</param>
/// <param name="UpTo">The position of the last row of the part.</param>
public sealed record UnreadRange(string Campaign, long After, long UpTo);
