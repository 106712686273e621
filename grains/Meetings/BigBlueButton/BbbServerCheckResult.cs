using System.Text.Json.Serialization;

namespace Actors.Meetings;

/// <summary>The result of testing a BigBlueButton server.</summary>
/// <param name="Problem">A description of the failure in English, or null if the test passed.</param>
/// <param name="Remedy">The suggested fix in English, or null if the test passed.</param>
/// <param name="Version">
/// The BigBlueButton version. If the server does not report it, its API version. Null if it reports neither.
/// </param>
/// <param name="Milliseconds">The response time of the test's first request, or null if that request failed.</param>
/// <param name="ClockSkewSeconds">The BigBlueButton server's time minus this host's time, or null if unknown.</param>
/// <param name="Secret">
/// Which secret the server accepted: <c>current</c>, <c>previous</c> (it still uses the old secret) or <c>none</c>.
/// </param>
/// <param name="Drained">Whether the server has weight 0 and therefore gets no new conferences.</param>
/// <param name="Meetings">The number of conferences, including those created by other applications.</param>
/// <param name="ListsMeetings">
/// Whether the server lists its conferences, or null if unknown. If not, meetings still work, but the counts are 0.
/// </param>
public sealed record BbbServerCheckResult(
    string Name,
    string Url,
    bool Drained,
    string? Problem = null,
    string? Remedy = null,
    string? Version = null,
    double? Milliseconds = null,
    double? ClockSkewSeconds = null,
    string Secret = "none",
    int Meetings = 0,
    int Participants = 0,
    bool? ListsMeetings = null
)
{
    /// <summary>Whether the test passed.</summary>
    public bool Good => Problem is null;

    /// <summary>Gets the problem as translatable text for the console, or null if the test passed.</summary>
    [JsonIgnore]
    public LocalizableText? ProblemText { get; private init; }

    /// <summary>Gets the suggested fix as translatable text for the console, or null if the test passed.</summary>
    [JsonIgnore]
    public LocalizableText? RemedyText { get; private init; }

    /// <summary>Gets a limitation of a server that passed the test, or null.</summary>
    [JsonIgnore]
    public LocalizableText? NoteText =>
        ListsMeetings is false
            ? Translatable(
                "This server does not list its conferences. Meetings work, "
                    + "but the load from other applications is unknown."
            )
            : null;

    internal BbbServerCheckResult WithFailure(LocalizableText problem, LocalizableText remedy) =>
        this with
        {
            Problem = problem.ToString(),
            Remedy = remedy.ToString(),
            ProblemText = problem,
            RemedyText = remedy,
        };
}
