namespace Actors.Tallying.Admission;

/// <summary>Finds out what the door said, for clients that do not report it.</summary>
public static class DoorAnswers
{
    /// <summary>No door keeps a visitor waiting this long, so an older scan was decided without the API.</summary>
    private static readonly TimeSpan s_lateAfter = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Returns the answer that an entry or exit was uploaded with. If a client gave none and did not wait for the API,
    /// it let the visitor through. Otherwise the scan is a question.
    /// </summary>
    public static ScanAnswer GetReported(Scan scan)
    {
        // Judge the age by the time that the client stated. The stored time is never before the reader's last sync, so
        // it can look recent although the visitor went through long ago.
        var age = scan.ReceivedAt - scan.ReaderTime - scan.Offset;
        var didNotWait = scan.Offline || age > s_lateAfter;
        return scan.Answer ?? (didNotWait ? GetAccepting(scan.Type) : ScanAnswer.Ask);
    }

    /// <summary>Returns the answer with which a door lets an entry or exit through.</summary>
    public static ScanAnswer GetAccepting(TallyEventType type) =>
        type == TallyEventType.Exit ? ScanAnswer.Left : ScanAnswer.Admitted;
}
