namespace Actors.Api.Tallying.Doors;

/// <summary>Translates a scan's answer and effect to the <c>outcome</c> of <c>/pointage/</c>.</summary>
internal static class ScanOutcomes
{
    /// <summary>The strings in JSON, in the order of <see cref="ScanOutcome"/>. They must never change.</summary>
    private static readonly string[] s_outcomes =
    [
        "unconfirmed",
        "first",
        "duplicate",
        "unknown",
        "foreign",
        "expired",
        "early",
        "revoked",
        "left",
        "absent",
        "undone",
        "reinstated",
        "unchanged",
        "forged",
        "resolved",
    ];

    public static string Format(ScanOutcome outcome) => s_outcomes[(int)outcome];

    /// <summary>Returns the outcome as it is written in JSON.</summary>
    /// <param name="scan">The stored scan, or null if it was not confirmed as stored.</param>
    public static string Format(ScanSummary? scan) =>
        Format(scan is { } stored ? From(stored) : ScanOutcome.Unconfirmed);

    public static ScanOutcome From(ScanSummary scan) =>
        scan switch
        {
            { Effect: ScanEffect.CheckedIn } => ScanOutcome.First,
            { Effect: ScanEffect.Conflict, ConflictReason: { } reason } => FromRefusal(reason),
            { Effect: ScanEffect.CheckedOut } => ScanOutcome.Left,
            { Effect: ScanEffect.CheckInUndone } => ScanOutcome.Undone,
            { Effect: ScanEffect.CheckOutUndone } => ScanOutcome.Reinstated,
            { Effect: ScanEffect.ConflictResolved } => ScanOutcome.Resolved,
            { Effect: ScanEffect.AwaitingTarget or ScanEffect.Rejected } => ScanOutcome.Unknown,
            { Effect: ScanEffect.WrongCampaign } => ScanOutcome.Foreign,
            { Answer: { } answer } when answer.IsRefusal() => FromRefusal(answer),
            { Type: TallyEventType.Exit } => ScanOutcome.Absent,
            { Type: TallyEventType.Revoked } => ScanOutcome.Revoked,
            // This includes a door's answer "unconfirmed". That outcome would make the client send the scan again.
            _ => ScanOutcome.Unchanged,
        };

    /// <remarks>The protocol has fewer words than there are refusals, so several refusals share one.</remarks>
    private static ScanOutcome FromRefusal(ScanAnswer refusal) =>
        refusal switch
        {
            ScanAnswer.Revoked or ScanAnswer.Blocked => ScanOutcome.Revoked,
            ScanAnswer.Expired => ScanOutcome.Expired,
            ScanAnswer.Early or ScanAnswer.WrongTime => ScanOutcome.Early,
            ScanAnswer.Closed or ScanAnswer.Full or ScanAnswer.Declined => ScanOutcome.Early,
            ScanAnswer.WrongType or ScanAnswer.Foreign => ScanOutcome.Foreign,
            ScanAnswer.Duplicate => ScanOutcome.Duplicate,
            ScanAnswer.Unknown => ScanOutcome.Unknown,
            ScanAnswer.Forged => ScanOutcome.Forged,
            ScanAnswer.Direction => ScanOutcome.Absent,
            _ => throw new ArgumentOutOfRangeException(nameof(refusal), refusal, "The answer is not a refusal."),
        };
}
