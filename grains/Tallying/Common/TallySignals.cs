namespace Actors.Tallying.Common;

/// <summary>The names of this module's signals in the <see cref="SignalBus"/>.</summary>
public static class TallySignals
{
    /// <summary>Rows were appended to the scan log.</summary>
    public const string Scans = "scans";

    /// <summary>Certificates were created or changed.</summary>
    public const string Certificates = "certificates";

    /// <summary>Emails to attendees were requested.</summary>
    public const string Outbox = "attendee-outbox";
}
