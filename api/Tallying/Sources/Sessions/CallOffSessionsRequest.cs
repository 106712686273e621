namespace Actors.Api.Tallying.Sources;

/// <summary>The call-off of several sessions, for which each address gets one email.</summary>
/// <param name="SessionIds">The sessions. Those that have ended are left as they are.</param>
/// <param name="Text">Plain text to add to the email, such as the reason.</param>
/// <param name="NotifyNotChosen">
/// False leaves out the holders of tickets without a session for which no one chose between every session and any.
/// </param>
public sealed record CallOffSessionsRequest(
    [property: Required, MinLength(1), MaxLength(CallOffSessionsRequest.MaxSessions)] Guid[] SessionIds,
    [property: StringLength(CallOffRequest.MaxTextLength)] string? Text = null,
    bool NotifyNotChosen = true
)
{
    internal const int MaxSessions = 1_000;
}

/// <summary>The result of calling off several sessions.</summary>
/// <param name="Count">How many of the sessions are now called off.</param>
/// <param name="Emails">The number of emails that this request causes, which is one for each address.</param>
/// <param name="WithoutAddress">The tickets whose holders no email can reach.</param>
public sealed record CalledOffSessions(int Count, int Emails, int WithoutAddress);
