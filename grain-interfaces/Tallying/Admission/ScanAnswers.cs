namespace Actors.Tallying;

/// <summary>Classifies a <see cref="ScanAnswer"/>.</summary>
public static class ScanAnswers
{
    /// <summary>Returns whether the visitor was turned away.</summary>
    public static bool IsRefusal(this ScanAnswer answer) => answer >= ScanAnswer.Revoked;

    /// <summary>Returns whether this is a refusal that a supervisor can waive.</summary>
    public static bool CanBeOverridden(this ScanAnswer answer) =>
        answer is >= ScanAnswer.Revoked and <= ScanAnswer.Full;
}
