namespace Actors.Tallying;

/// <summary>Classifies a <see cref="ScanAnswer"/>.</summary>
public static class ScanAnswers
{
    /// <summary>Returns whether the visitor was turned away.</summary>
    public static bool IsRefusal(this ScanAnswer answer) => answer >= ScanAnswer.Revoked;

    /// <summary>Returns whether this is a refusal that a supervisor can waive.</summary>
    public static bool CanBeOverridden(this ScanAnswer answer) =>
        answer is >= ScanAnswer.Revoked and <= ScanAnswer.Full;

    /// <summary>Returns the closest outcome that clients of version 0.1.0 understand.</summary>
    public static ScanOutcome ToOutcome(this ScanAnswer answer) =>
        answer switch
        {
            ScanAnswer.Admitted => ScanOutcome.First,
            ScanAnswer.Left => ScanOutcome.Left,
            ScanAnswer.Absent or ScanAnswer.Direction => ScanOutcome.Absent,
            ScanAnswer.Revoked or ScanAnswer.Blocked => ScanOutcome.Revoked,
            ScanAnswer.Expired => ScanOutcome.Expired,
            ScanAnswer.Early or ScanAnswer.WrongTime => ScanOutcome.Early,
            ScanAnswer.Closed or ScanAnswer.Full or ScanAnswer.Declined => ScanOutcome.Early,
            ScanAnswer.WrongType or ScanAnswer.Foreign => ScanOutcome.Foreign,
            ScanAnswer.Duplicate => ScanOutcome.Duplicate,
            ScanAnswer.Unknown => ScanOutcome.Unknown,
            ScanAnswer.Forged => ScanOutcome.Forged,
            // The outcome "unconfirmed" would make the client send this event again, although it has been stored.
            ScanAnswer.Unconfirmed => ScanOutcome.Unchanged,
            _ => throw new ArgumentOutOfRangeException(nameof(answer), answer, "A question has no outcome."),
        };

    /// <summary>Returns the answer that an outcome of version 0.1.0 stands for.</summary>
    public static ScanAnswer ToAnswer(this ScanOutcome outcome) =>
        outcome switch
        {
            ScanOutcome.First => ScanAnswer.Admitted,
            ScanOutcome.Left => ScanAnswer.Left,
            ScanOutcome.Absent => ScanAnswer.Absent,
            ScanOutcome.Revoked => ScanAnswer.Revoked,
            ScanOutcome.Expired => ScanAnswer.Expired,
            ScanOutcome.Early => ScanAnswer.Early,
            ScanOutcome.Duplicate => ScanAnswer.Duplicate,
            ScanOutcome.Unknown => ScanAnswer.Unknown,
            ScanOutcome.Foreign => ScanAnswer.Foreign,
            ScanOutcome.Forged => ScanAnswer.Forged,
            _ => ScanAnswer.Unconfirmed,
        };
}
