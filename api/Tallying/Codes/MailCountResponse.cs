namespace Actors.Api.Tallying;

/// <summary>The number of emails that a request queued or cancelled.</summary>
public sealed record MailCountResponse(int Count);
