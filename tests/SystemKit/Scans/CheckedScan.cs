namespace Actors.SystemKit;

/// <summary>A scan as its reader sent it, with the answer and the time that the scan log holds for it.</summary>
internal sealed record CheckedScan(SimulatedScan Sent, string? Answer, DateTimeOffset Time)
{
    public bool IsEntry => Sent.Type == SimulatedScan.EntryType;

    /// <summary>Whether the attendee went through the door. An exit counts whatever its answer.</summary>
    public bool IsPassage => IsEntry ? Answer == Answers.Admitted : Sent.Type == SimulatedScan.ExitType;

    public override string ToString() => $"Scan {Sent.Event} of certificate {Sent.Certificate} in zone {Sent.Zone}";
}
