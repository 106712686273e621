using System.Runtime.InteropServices;

namespace Actors.Tallying;

/// <summary>What happened to an event, without its reader and time. The statistics count by this value.</summary>
/// <param name="Answer">What the door said, or null if the event is not a scan.</param>
/// <param name="ConflictReason">For <see cref="ScanEffect.Conflict"/>, the refusal that was due. Otherwise null.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-summary")]
[StructLayout(LayoutKind.Auto)]
public readonly record struct ScanSummary(
    TallyEventType Type,
    ScanAnswer? Answer,
    ScanEffect Effect,
    ScanAnswer? ConflictReason = null
)
{
    /// <param name="terms">See <see cref="Scan.Terms"/>.</param>
    public static ScanSummary Create(TallyEventType type, ScanAnswer? answer, ScanEffect effect, EntryTerms? terms)
    {
        // An entry without an objection can only be in conflict with another entry.
        var reason = terms?.Objection ?? ScanAnswer.Duplicate;
        return new ScanSummary(type, answer, effect, effect == ScanEffect.Conflict ? reason : null);
    }

    /// <summary>Returns the summary of an event that was not stored, and that the client must not send again.</summary>
    public static ScanSummary CreateRejected(TallyEventType type) => new(type, Answer: null, ScanEffect.Rejected);
}
